// Two customers ask a shop for a price. Type "ann" or "bob".
#:package Akka.Remote
#:property PublishAot=false
using Akka.Actor;

using var near = StartNode(4001);
using var far = StartNode(4002);
far.ActorOf<Catalogue>("catalogue");
var catalogue = await Find(near, "catalogue");
var ann = near.ActorOf(Props.Create(() => new Customer("tea")), "ann");
var bob = near.ActorOf(Props.Create(() => new Customer("cake")), "bob");
near.ActorOf(Props.Create(() => new Shop(catalogue)), "shop");
while (Console.ReadLine() is { } line)
{
    (line == "ann" ? ann : bob).Tell(new Click());
}

static ActorSystem StartNode(int port) => ActorSystem.Create("demo", $$"""
    akka.actor.provider = remote
    akka.remote.dot-netty.tcp { hostname = localhost, port = {{port}} }
    """);

static Task<IActorRef> Find(ActorSystem from, string name) =>
    from.ActorSelection($"akka.tcp://demo@localhost:4002/user/{name}").ResolveOne(TimeSpan.FromSeconds(5));

record Click;
record Quote(string Item);
record Price(string Item);

class Shop : ReceiveActor
{
    private IActorRef _customer = ActorRefs.Nobody;

    public Shop(IActorRef catalogue)
    {
        var limit = TimeSpan.FromMinutes(5);
        Receive<Quote>(quote =>
        {
            _customer = Sender;
            catalogue.Ask<Price>(quote, limit).PipeTo(Self);
        });
        Receive<Price>(price => _customer.Tell(price));
    }
}

class Customer : ReceiveActor
{
    private string? _answer;

    public Customer(string item)
    {
        Receive<Click>(_ => Context.ActorSelection("/user/shop").Tell(new Quote(item)));
        Receive<Price>(price => _answer = price.Item == item ? "right" : "wrong");
    }
}

class Catalogue : ReceiveActor
{
    public Catalogue() => Receive<Quote>(quote => Sender.Tell(new Price(quote.Item)));
}
