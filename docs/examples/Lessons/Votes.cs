// Three clerks share the work of refusing second votes. Each line of input is the name of a voter.
#:package Akka
#:property PublishAot=false
using Akka.Actor;
using Akka.Routing;

using var system = ActorSystem.Create("demo");
var pool = new RoundRobinPool(3);
var router = system.ActorOf(Props.Create<Clerk>().WithRouter(pool), "router");
system.ActorOf<Tally>("tally");
while (Console.ReadLine() is { } voter)
{
    router.Tell(new Vote(voter));
}

record Vote(string Voter) : IConsistentHashable
{
    public object ConsistentHashKey => Voter;
}

class Clerk : ReceiveActor
{
    private readonly HashSet<string> _voted = [];

    public Clerk() => Receive<Vote>(vote =>
    {
        if (_voted.Add(vote.Voter))
        {
            Context.ActorSelection("/user/tally").Tell(vote);
        }
    });
}

class Tally : ReceiveActor
{
    private readonly List<string> _voters = [];
    private int _votes;
    private int _doubles;

    public Tally() => Receive<Vote>(vote =>
    {
        _votes++;
        _doubles += _voters.Contains(vote.Voter) ? 1 : 0;
        _voters.Add(vote.Voter);
    });
}
