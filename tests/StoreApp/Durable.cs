using ActorLab.Agent;
using Akka.Actor;
using Akka.Cluster.Sharding;
using Akka.Cluster.Tools.Singleton;
using Akka.Configuration;
using Akka.DistributedData;

namespace StoreApp;

/// <summary>A node with durable keys and remembered entities. Its real stores are in the folder that the variable REAL names.</summary>
public static class Durable
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(3);

    private static Config Settings => ConfigurationFactory.ParseString(Program.Clustered + $$"""
        akka.cluster.distributed-data.durable { keys = ["kept*"], lmdb.dir = "{{Ways.Real}}/ddata" }
        akka.cluster.sharding { state-store-mode = ddata, remember-entities = on, retry-interval = 300ms }
        akka.cluster.sharding.distributed-data.durable.store-actor-class = "StoreApp.RealDurableStore, StoreApp"
        akka.cluster.gossip-interval = 200ms
        akka.cluster.leader-actions-interval = 200ms
        """).WithFallback(ClusterSharding.DefaultConfig()).WithFallback(ClusterSingleton.DefaultConfig())
        .WithFallback(DistributedData.DefaultConfig());

    public static Task Run()
    {
        var system = ActorSystem.Create("durable", Settings);
        DistributedData.Get(system);
        var extractor = HashCodeMessageExtractor.Create(2, message => message as string);
        ClusterSharding.Get(system).Start("echoes", Props.Create<Echo>(), ClusterShardingSettings.Create(system), extractor);
        return system.WhenTerminated;
    }

    /// <summary>A test whose second actor system finds what the first has stored.</summary>
    public static async Task Survives_its_system()
    {
        foreach (var number in (long[])[1, 2])
        {
            var system = ActorSystem.Create("durable", Settings);
            await Add(DistributedData.Get(system).Replicator, "kept", number);
            var found = await Read(DistributedData.Get(system).Replicator, "kept");
            await system.Terminate();
            if (found.Length != number)
            {
                throw new InvalidOperationException($"The key has [{string.Join(", ", found)}] after {number} was added.");
            }
        }
    }

    public static IActorRef Replicator(AppNode node) => DistributedData.Get(node.System).Replicator;

    public static Task Add(IActorRef replicator, string key, long number) => replicator.Ask<UpdateSuccess>(
        Dsl.Update(new GSetKey<long>(key), GSet<long>.Empty, WriteLocal.Instance, set => set.Add(number)), Limit);

    public static async Task<long[]> Read(IActorRef replicator, string key)
    {
        var answer = await replicator.Ask<IGetResponse>(Dsl.Get(new GSetKey<long>(key), ReadLocal.Instance), Limit);
        return answer is GetSuccess found ? [.. found.Get(new GSetKey<long>(key)).Elements.Order()] : [];
    }

    public static IActorRef Region(AppNode node) => ClusterSharding.Get(node.System).ShardRegion("echoes");

    /// <summary>The entities that run in the whole cluster. Counting them starts none.</summary>
    public static async Task<int> Entities(AppNode node)
    {
        var stats = await Region(node).Ask<ClusterShardingStats>(new GetClusterShardingStats(TimeSpan.FromSeconds(1)), Limit);
        return stats.Regions.Values.Sum(region => region.Stats.Values.Sum());
    }

    private sealed class Echo : ReceiveActor
    {
        public Echo() => Receive<string>(name => Sender.Tell(name));
    }
}

/// <summary>The program's own store, which leaves a mark as soon as it is created.</summary>
public sealed class RealDurableStore : ReceiveActor
{
    public RealDurableStore(Config durable) => File.WriteAllText($"{Ways.Real}/durable", $"{durable}");
}

/// <summary>All nodes are killed. The durable key and the entity come back, and the other key does not.</summary>
public sealed class AllRestart : ClusterApp
{
    public AllRestart()
    {
        var patience = TimeSpan.FromSeconds(25);
        Nodes<Program>(2).WithArguments("durable");
        Scenario()
            .Expect("n1", "the entity answers", async node => await Durable.Region(node).Ask<string>("ann", node.Limit) == "ann", patience)
            .Ask("n1", node => Durable.Add(Durable.Replicator(node), "kept", 7))
            .Ask("n1", node => Durable.Add(Durable.Replicator(node), "forgotten", 8))
            .Kill("n1").Kill("n2").Start("n1").Start("n2")
            .Expect("n2", "the key is back", async node => await Durable.Read(Durable.Replicator(node), "kept") is [7], patience)
            .Expect("n1", "the plain key is gone", async node => await Durable.Read(Durable.Replicator(node), "forgotten") is [], patience)
            .Expect("n2", "the entity is back", async node => await Durable.Entities(node) == 1, patience);
    }
}

/// <summary>With one node, only its disk can keep an acknowledged write.</summary>
public sealed class OneDisk : ClusterApp
{
    public OneDisk()
    {
        Nodes<Program>(1).WithArguments("durable");
        Set("kept", keys: 2,
            add: (node, key, number) => Durable.Add(Durable.Replicator(node), key, number),
            read: (node, key) => Durable.Read(Durable.Replicator(node), key));
    }
}
