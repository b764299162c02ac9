using System.Runtime.CompilerServices;
using Akka;
using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Sharding;
using Akka.Routing;
using Akka.Streams;
using Akka.Streams.Dsl;
using Akka.Streams.Supervision;

namespace AkkaTales;

public sealed record Note(string Route);

public sealed record Letter(string To, Note Note);

public sealed record Unknown;

public sealed class Clerk : ReceiveActor
{
    public Clerk() => Receive<Note>(Answer);

    /// <summary>Compiled like a method that has run often, where the last call would take the place of its frame.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Answer(Note note) => Sender.Tell(note.Route switch
    {
        "remote done" => Done.Instance,
        "remote status" => new Status.Success("fine"),
        "remote note" => note,
        _ => (object)7,
    });
}

/// <summary>Sends a note along each kind of route. All arrive, and only the last two messages are lost.</summary>
public static class Tour
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(2);

    public static void SetUp(ActorSystem system)
    {
        system.ActorOf<Clerk>("clerk");
        var sharding = ClusterSharding.Get(system);
        var extractor = HashCodeMessageExtractor.Create(1, message => (message as Letter)?.To, message => ((Letter)message).Note);
        sharding.Start("desks", Props.Create<Clerk>(), ClusterShardingSettings.Create(system), extractor);
    }

    public static async Task<int> Once(ActorSystem system)
    {
        if (AppContext.GetData("toured") is null)
        {
            AppContext.SetData("toured", true);
            await Routers(system);
            await ClusterSharding.Get(system).ShardRegion("desks").Ask(new Letter("desk", new Note("unwrapped")), 5 * Limit);
            await OtherNode(system);
            await Streams(system);
            await Losses(system);
        }

        return 0;
    }

    /// <summary>A router that is still starting queues a message, and another actor routes it. A running one routes it at once.</summary>
    public static async Task<int> RunningRouters(ActorSystem system)
    {
        if (AppContext.GetData("toured") is not null)
        {
            return 0;
        }

        AppContext.SetData("toured", true);
        var clerks = Props.Create<Clerk>();
        var pool = system.ActorOf(clerks.WithRouter(new RoundRobinPool(2)), "pool");
        var hashing = system.ActorOf(clerks.WithRouter(new ConsistentHashingPool(2)), "hashing");
        var group = system.ActorOf(new RoundRobinGroup("/user/clerk").Props(), "group");
        var scatter = system.ActorOf(new ScatterGatherFirstCompletedGroup(["/user/clerk"], Limit).Props(), "scatter");
        var chopping = system.ActorOf(clerks.WithRouter(new TailChoppingPool(1, Limit, Limit)), "chopping");
        await Task.Delay(100);
        await pool.Ask(new Note("pool"), Limit);
        await pool.Ask(new Akka.Routing.Broadcast(new Note("to both")), Limit);
        await hashing.Ask(new ConsistentHashableEnvelope(new Note("hashing"), 1), Limit);
        await group.Ask(new Note("group"), Limit);
        await scatter.Ask(new Note("scatter"), Limit);
        await chopping.Ask(new Note("chopping"), Limit);
        return 0;
    }

    private static async Task Routers(ActorSystem system)
    {
        var clerks = Props.Create<Clerk>();
        await system.ActorOf(clerks.WithRouter(new RoundRobinPool(1)), "pool").Ask(new Note("pool"), Limit);
        await system.ActorOf(clerks.WithRouter(new ConsistentHashingPool(1)), "hashing")
            .Ask(new ConsistentHashableEnvelope(new Note("hashing"), 1), Limit);
        await system.ActorOf(new RoundRobinGroup("/user/clerk").Props(), "group").Ask(new Note("group"), Limit);
        await system.ActorOf(new ScatterGatherFirstCompletedGroup(["/user/clerk"], Limit).Props(), "scatter")
            .Ask(new Note("scatter"), Limit);
    }

    private static async Task OtherNode(ActorSystem system)
    {
        var cluster = Cluster.Get(system);
        var other = system.ActorSelection($"{cluster.State.Members.First(one => one.Address != cluster.SelfAddress).Address}/user/clerk");
        foreach (var route in (string[])["remote done", "remote status", "remote note", "remote number"])
        {
            await other.Ask(new Note(route), Limit);
        }
    }

    private static async Task Streams(ActorSystem system)
    {
        var inlet = Source.ActorRef<Note>(1, OverflowStrategy.Fail).Select(Refuse).To(Sink.Ignore<Note>()).Run(system);
        inlet.Tell(new Note("into a stream"));
        await Source.Single(new Note("skipped")).Select(Refuse)
            .WithAttributes(ActorAttributes.CreateSupervisionStrategy(Deciders.ResumingDecider)).RunWith(Sink.Ignore<Note>(), system);
        Source.Never<Note>().InitialTimeout(TimeSpan.FromMilliseconds(1)).To(Sink.Ignore<Note>()).Run(system);
        await Task.Delay(100);
    }

    private static async Task Losses(ActorSystem system)
    {
        var clerk = await system.ActorSelection("/user/clerk").ResolveOne(Limit);
        clerk.Tell(new Unknown());
        system.ActorOf(new RoundRobinGroup("/user/nobody").Props(), "empty").Tell(new Note("lost"));
    }

    private static Note Refuse(Note note) => throw new FormatException(note.Route);
}
