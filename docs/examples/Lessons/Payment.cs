// A user pays a server for a book. Each line of input is a click on Pay.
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
record Pay;
record Paid;

class User : ReceiveActor
{
    private int _books;

    public User(IActorRef server)
    {
        Receive<Click>(_ => server.Tell(new Pay()));
        Receive<Paid>(_ => _books++);
    }
}

class Server : ReceiveActor
{
    private int _charges; // It stands for the user's credit card.

    public Server() => Receive<Pay>(_ =>
    {
        _charges++;
        Sender.Tell(new Paid());
    });
}
