// A cart loads its books before it takes new ones. The first line of input opens it, and each later one adds a book.
#:package Akka.Remote
#:property PublishAot=false
using Akka.Actor;

using var near = StartNode(4001);
using var far = StartNode(4002);
far.ActorOf<Database>("database");
var database = await Find(near, "database");
Console.ReadLine();
var cart = near.ActorOf(Props.Create(() => new Cart(database)), "cart");
while (Console.ReadLine() is not null)
{
    cart.Tell(new Add());
}

static ActorSystem StartNode(int port) => ActorSystem.Create("demo", $$"""
    akka.actor.provider = remote
    akka.remote.dot-netty.tcp { hostname = localhost, port = {{port}} }
    """);

static Task<IActorRef> Find(ActorSystem from, string name) =>
    from.ActorSelection($"akka.tcp://demo@localhost:4002/user/{name}").ResolveOne(TimeSpan.FromSeconds(5));

record Add;
record Load;
record Loaded(int Books);

class Cart : ReceiveActor, IWithStash
{
    private int _books;

    public Cart(IActorRef database)
    {
        database.Tell(new Load());
        Become(Loading);
    }

    public IStash Stash { get; set; } = null!;

    private void Loading()
    {
        Receive<Loaded>(loaded =>
        {
            _books = loaded.Books;
            Become(Ready);
            Stash.UnstashAll();
        });
        Receive<Add>(add => Unhandled(add));
    }

    private void Ready() => Receive<Add>(_ => _books++);
}

class Database : ReceiveActor
{
    public Database() => Receive<Load>(_ => Sender.Tell(new Loaded(0)));
}
