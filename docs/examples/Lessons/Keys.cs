// A payment with an idempotency key. Each line of input is a click on Pay.
#:package Akka.Remote
#:property PublishAot=false
using Akka.Actor;

using var near = StartNode(4001);
using var far = StartNode(4002);
far.ActorOf<Server>("server");
var server = await Find(near, "server");
var user = near.ActorOf(Props.Create(() => new User(server)), "user");
while (Console.ReadLine() is not null)
{
    user.Tell(new Click());
}

static ActorSystem StartNode(int port) => ActorSystem.Create("demo", $$"""
    akka.actor.provider = remote
    akka.remote.dot-netty.tcp { hostname = localhost, port = {{port}} }
    """);

static Task<IActorRef> Find(ActorSystem from, string name) =>
    from.ActorSelection($"akka.tcp://demo@localhost:4002/user/{name}").ResolveOne(TimeSpan.FromSeconds(5));

record Click;
record Pay(string Order);
record Paid(string Order);

class User : ReceiveActor
{
    private static int _lastKey;
    private int _books;

    public User(IActorRef server)
    {
        Receive<Click>(_ => server.Tell(new Pay(Order)));
        Receive<Paid>(_ => _books = 1);
    }

    private static string Order { get; } = NewKey();

    private static string NewKey() => $"K{++_lastKey}";
}

class Server : ReceiveActor
{
    private readonly HashSet<string> _seen = [];
    private int _charges;

    public Server() => Receive<Pay>(pay =>
    {
        if (_seen.Add(pay.Order)) // Is this key new?
        {
            _charges++;
        }

        Sender.Tell(new Paid(pay.Order));
    });
}
