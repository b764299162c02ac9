#:package ActorLab@0.7.0
#:property PublishAot=false
using ActorLab.Core;
using ActorLab.Lab;
using Timer = ActorLab.Core.Timer;

var family = new ScenarioFamily("mylock", "A server grants a lock to one client at a time.", [], _ => With(new Server()));
var mutant = Mutant.Of<Forgetful>(family, "The server remembers who holds the lock.", ["Mutual Exclusion"], _ => With(new Forgetful()));
var myLock = new Algorithm("mylock", family.Summary) { Families = [family], Mutants = [mutant], OnCluster = [family.OnCluster()] };
return await Lab.Run(args, [.. Classics.All, myLock]);

static Scenario With(Server server) => new()
{
    Name = "mylock",
    Placements = [Placement.Of("n1/server", server), Placement.Of("n2/client", new Client()), Placement.Of("n3/client", new Client())],
    Operations = [new("take", "Waits for the lock and holds it for three seconds.", [], "client", _ => new Take())],
    Workload = [new(Address.Parse("n2/client"), new Invoke(1, new Take())), new(Address.Parse("n3/client"), new Invoke(1, new Take()))],
    Properties = [new Property.Always("Mutual Exclusion", "At most one client holds the lock.",
        world => world.Running<ClientState>().Count(client => client.State.Holds) <= 1)],
};

record Take;
abstract record Message;
record Acquire(long Request) : Message;
record Granted(long Request) : Message;
record Release : Message;
record ServerState(Seq<(Address Client, long Request)> Queue) : IInMemory; // the first in the queue holds the lock
record ClientState(bool Holds) : IInMemory;

class Server : IRole<ServerState, Message>
{
    public ServerState Boot(Turn<Message> turn) => new([]);
    public virtual ServerState Receive(ServerState state, Address sender, Message message, Turn<Message> turn)
    {
        var queue = message is Acquire(var request) ? state.Queue.Add((sender, request)) : state.Queue.Skip(1);
        if (queue is [var next, ..] && (message is Release || state.Queue.IsEmpty)) turn.Tell(next.Client, new Granted(next.Request));
        return new(queue);
    }
}

class Forgetful : Server // wrong on purpose: the checker must catch it
{
    public override ServerState Receive(ServerState state, Address sender, Message message, Turn<Message> turn) =>
        base.Receive(new([]), sender, message, turn);
}

class Client : IRole<ClientState, Message>, IServes<ClientState, Take, Message>
{
    static readonly Address Server = Address.Parse("n1/server");
    public ClientState Boot(Turn<Message> turn) => new(Holds: false);
    public ClientState Serve(ClientState state, Invoke invoke, Take take, Turn<Message> turn) { turn.Tell(Server, new Acquire(invoke.Operation)); return state; }
    public ClientState Expire(ClientState state, Timer timer, Turn<Message> turn) { turn.Tell(Server, new Release()); return new(Holds: false); }
    public ClientState Receive(ClientState state, Address sender, Message message, Turn<Message> turn)
    {
        turn.Answer(((Granted)message).Request, "granted");
        turn.Start(Timer.Fixed("work", TimeSpan.FromSeconds(3)));
        return new(Holds: true);
    }
}
