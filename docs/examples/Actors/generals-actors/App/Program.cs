// The Byzantine generals (Lamport, Shostak and Pease, 1982), with oral messages: four generals, and one is a traitor.
// A commander sends an order, and each lieutenant relays it to the other two. This program has one mistake.
using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Hosting;
using Akka.Hosting;
using Akka.Remote.Hosting;

var builder = Host.CreateApplicationBuilder(args);
builder.Services.AddAkka("generals", akka => akka
    .WithRemoting("localhost", 4053)
    .WithClustering(new ClusterOptions { SeedNodes = ["akka.tcp://generals@localhost:4053"], Roles = [Army.Me] })
    .WithActors((system, registry) =>
    {
        var general = Army.IsTraitor(Army.Me) ? Props.Create(() => new Traitor()) : Props.Create(() => new General());
        registry.Register<General>(system.ActorOf(general, "general"));
    }));
await builder.Build().RunAsync();

public sealed record StartBattle;
public sealed record Order(string Value, string Commander, int Battle);
public sealed record Relay(string Value, string Lieutenant, string Commander, int Battle);

/// <summary>A loyal general. He commands his own battles, and is a lieutenant in those of the others.</summary>
public sealed class General : ReceiveActor
{
    // For each battle, the value that each of the other generals has sent.
    private readonly Dictionary<(string Commander, int Battle), Dictionary<string, string>> _values = [];
    private string? _decision;
    private string? _heard;
    private int _commanded;

    public General()
    {
        Receive<StartBattle>(_ => Command());
        Receive<Order>(OnOrder);
        Receive<Relay>(relay => Hear(relay.Value, relay.Lieutenant, relay.Commander, relay.Battle));
    }

    private void Command()
    {
        _commanded++;
        _decision = Army.Attack;
        _heard = null;
        foreach (var lieutenant in Army.OtherLieutenants(Army.Me))
        {
            Army.Tell(Context, lieutenant, new Order(Army.Attack, Army.Me, _commanded));
        }
    }

    private void OnOrder(Order order)
    {
        // The commander may be the traitor, so the lieutenants compare their orders before they obey.
        foreach (var lieutenant in Army.OtherLieutenants(order.Commander))
        {
            Army.Tell(Context, lieutenant, new Relay(order.Value, Army.Me, order.Commander, order.Battle));
        }

        Hear(order.Value, order.Commander, order.Commander, order.Battle);
    }

    private void Hear(string value, string from, string commander, int battle)
    {
        if (_values.TryAdd((commander, battle), []))
        {
            _decision = null;
        }

        var values = _values[(commander, battle)];
        values[from] = value;
        _heard = string.Join(", ", values.Values);

        // The paper assumes that a missing message can be detected. In Akka it cannot, so a lieutenant just waits.
        if (values.Count == 2)
        {
            _decision = Majority(values.Values);

            // Only this check knows who the traitor is. A loyal commander always orders an attack.
            var holds = Army.IsTraitor(commander) || _decision == Army.Attack;
            Context.System.EventStream.Publish(("always", "loyal lieutenants obey a loyal commander", holds));
        }
    }

    /// <summary>A tie means retreat.</summary>
    private static string Majority(ICollection<string> values) =>
        values.Count(value => value == Army.Attack) > values.Count / 2 ? Army.Attack : Army.Retreat;
}

/// <summary>As a lieutenant, he relays the opposite order, a little late. As a commander, he gives both.</summary>
public sealed class Traitor : ReceiveActor, IWithTimers
{
    private int _lies;
    private int _commanded;

    public Traitor()
    {
        Receive<StartBattle>(_ => Command());
        Receive<Order>(order => Timers.StartSingleTimer(order, new Lie(order), TimeSpan.FromMilliseconds(200)));
        Receive<Lie>(lie => RelayOpposite(lie.Order));
        Receive<Relay>(_ => { }); // He decides nothing, so he need not listen.
    }

    public ITimerScheduler Timers { get; set; } = null!;

    private void Command()
    {
        _commanded++;
        var value = Army.Attack;
        foreach (var lieutenant in Army.OtherLieutenants(Army.Me))
        {
            Army.Tell(Context, lieutenant, new Order(value, Army.Me, _commanded));
            value = Opposite(value);
        }
    }

    private void RelayOpposite(Order order)
    {
        foreach (var lieutenant in Army.OtherLieutenants(order.Commander))
        {
            _lies++;
            Army.Tell(Context, lieutenant, new Relay(Opposite(order.Value), Army.Me, order.Commander, order.Battle));
        }
    }

    private static string Opposite(string value) => value == Army.Attack ? Army.Retreat : Army.Attack;

    private sealed record Lie(Order Order);
}

public static class Army
{
    public const string Attack = "attack";
    public const string Retreat = "retreat";
    public static readonly string Me = Environment.GetEnvironmentVariable("ACTORLAB_NODE") ?? "n1";
    private static readonly string[] Generals = ["n1", "n2", "n3", "n4"];

    public static bool IsTraitor(string general) => general == Environment.GetEnvironmentVariable("TRAITOR");

    public static IEnumerable<string> OtherLieutenants(string commander) => Generals.Except([commander, Me]);

    /// <summary>Each node has its name as its cluster role, so that the others can find it.</summary>
    public static void Tell(IActorContext context, string general, object message)
    {
        foreach (var member in Cluster.Get(context.System).State.Members.Where(member => member.HasRole(general)))
        {
            context.ActorSelection($"{member.Address}/user/general").Tell(message, context.Self);
        }
    }
}
