// A shop whose journal also tells what it has yet to ship. Type "buy" or "crash".
#:package Akka.Remote
#:package Akka.Persistence
#:property PublishAot=false
using Akka.Actor;
using Akka.Persistence;

using var near = StartNode(4001);
using var far = StartNode(4002);
far.ActorOf<Warehouse>("warehouse");
var warehouse = await Find(near, "warehouse");
var shop = near.ActorOf(Props.Create(() => new Shop(warehouse)), "shop");
while (Console.ReadLine() is { } line)
{
    shop.Tell(line == "crash" ? new Crash() : new Buy());
}

static ActorSystem StartNode(int port) => ActorSystem.Create("demo", $$"""
    akka.actor.provider = remote
    akka.remote.dot-netty.tcp { hostname = localhost, port = {{port}} }
    """);

static Task<IActorRef> Find(ActorSystem from, string name) =>
    from.ActorSelection($"akka.tcp://demo@localhost:4002/user/{name}").ResolveOne(TimeSpan.FromSeconds(5));

record Buy;
record Crash;
record Retry;
record Paid(int Order);
record Ship(int Order);
record Shipped(int Order);

class Shop : ReceivePersistentActor, IWithTimers
{
    private readonly List<int> _outbox = [];
    private int _paid;

    public Shop(IActorRef warehouse)
    {
        Recover<Paid>(Apply);
        Recover<Shipped>(Apply);
        Command<Buy>(_ => Persist(new Paid(_paid + 1), paid =>
        {
            Apply(paid);
            warehouse.Tell(new Ship(paid.Order));
        }));
        Command<Shipped>(shipped => Persist(shipped, Apply));
        Command<Retry>(_ => _outbox.ForEach(order => warehouse.Tell(new Ship(order))));
        Command<Crash>(_ => throw new InvalidOperationException("A crash."));
    }

    public override string PersistenceId => "shop";

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart() => Timers.StartPeriodicTimer("retry", new Retry(), TimeSpan.FromSeconds(5));

    private void Apply(Paid paid)
    {
        _paid++;
        _outbox.Add(paid.Order); // Also after a crash.
    }

    private void Apply(Shipped shipped) => _outbox.Remove(shipped.Order);
}

class Warehouse : ReceiveActor
{
    private readonly HashSet<int> _shipped = [];

    public Warehouse() => Receive<Ship>(ship =>
    {
        _shipped.Add(ship.Order); // The order's number is its idempotency key.
        Sender.Tell(new Shipped(ship.Order));
    });
}
