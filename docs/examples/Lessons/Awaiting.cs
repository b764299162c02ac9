// A shop asks a catalogue for prices. Type "quote" or "sell".
#:package Akka.Remote
#:property PublishAot=false
using Akka.Actor;

using var near = StartNode(4001);
using var far = StartNode(4002);
far.ActorOf<Catalogue>("catalogue");
var catalogue = await Find(near, "catalogue");
var shop = near.ActorOf(Props.Create(() => new Shop(catalogue)), "shop");
while (Console.ReadLine() is { } line)
{
    shop.Tell(line == "sell" ? new Sell() : new Quote("tea"));
}

static ActorSystem StartNode(int port) => ActorSystem.Create("demo", $$"""
    akka.actor.provider = remote
    akka.remote.dot-netty.tcp { hostname = localhost, port = {{port}} }
    """);

static Task<IActorRef> Find(ActorSystem from, string name) =>
    from.ActorSelection($"akka.tcp://demo@localhost:4002/user/{name}").ResolveOne(TimeSpan.FromSeconds(5));

record Sell;
record Quote(string Item);
record Price(string Item);

class Shop : ReceiveActor
{
    private int _sold;
    private int _prices;

    public Shop(IActorRef catalogue)
    {
        var limit = TimeSpan.FromMinutes(5);
        Task<Price> AskFor(Quote quote) => catalogue.Ask<Price>(quote, limit);

        ReceiveAsync<Quote>(async quote => Note(await AskFor(quote)));
        Receive<Price>(Note);
        Receive<Sell>(_ => _sold++);
    }

    private void Note(Price price) => _prices++;
}

class Catalogue : ReceiveActor
{
    public Catalogue() => Receive<Quote>(quote => Sender.Tell(new Price(quote.Item)));
}
