using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Cluster.Hosting.SBR;
using Akka.Cluster.Sharding;
using Akka.Hosting;
using Akka.Pattern;
using Akka.Persistence.Hosting;
using Akka.Persistence.Sql.Hosting;
using Akka.Remote.Hosting;

namespace Shop;

/// <summary>The shop as it would be deployed: three hosts and one PostgreSQL.</summary>
public static class ShopSetup
{
    private const string Self = "akka.tcp://shop@this.shop.invalid:4053";
    private const int Shards = 6;

    /// <summary>Shorter than Akka's defaults, so that a fault shows its effect within seconds.</summary>
    private const string Timings = """
        akka.cluster.split-brain-resolver.stable-after = 6s
        akka.cluster.seed-node-timeout = 2s
        akka.cluster.sharding.rebalance-interval = 3s
        akka.remote.retry-gate-closed-for = 1s
        akka.persistence.journal-plugin-fallback.circuit-breaker.reset-timeout = 2s
        akka.persistence.snapshot-store-plugin-fallback.circuit-breaker.reset-timeout = 2s
        """;

    private const string AutoDown = """
        akka.cluster.downing-provider-class = "Akka.Cluster.AutoDowning, Akka.Cluster"
        akka.cluster.auto-down-unreachable-after = 6s
        """;

    public static void AddShop(this AkkaConfigurationBuilder akka, string database, Mistake mistake, bool fencesReads)
    {
        string[] seeds = ["akka.tcp://shop@a.shop.invalid:4053", "akka.tcp://shop@b.shop.invalid:4053"];
        akka.WithRemoting("0.0.0.0", 4053, publicHostname: "this.shop.invalid")
            .WithClustering(new ClusterOptions
            {
                SeedNodes = mistake == Mistake.SelfAsFirstSeed ? [Self, .. seeds] : seeds,
                SplitBrainResolver = new KeepMajorityOption(),
            })
            .AddHocon(mistake == Mistake.AutoDown ? $"{Timings}\n{AutoDown}" : Timings, HoconAddMode.Prepend)
            .WithDistributedData(_ => { });

        if (mistake == Mistake.LocalJournal)
        {
            akka.WithInMemoryJournal().WithInMemorySnapshotStore();
        }
        else
        {
            akka.WithSqlPersistence(database, LinqToDB.ProviderName.PostgreSQL15);
        }

        // Akka.Persistence.Sql 1.5.73 names the node as an event's writer, not the actor. When an entity returns to a node, Akka's replay
        // filter takes that for an old writer, and by default discards its events. The table's unique key stops a real second writer.
        if (mistake != Mistake.DefaultReplayFilter)
        {
            akka.AddHocon("akka.persistence.journal.sql.replay-filter.mode = off", HoconAddMode.Prepend);
        }

        akka.WithShardRegion<Basket>(
                "baskets", id => Props.Create(() => new Basket(id, mistake, fencesReads)), new BasketRouting(mistake),
                new ShardOptions { StateStoreMode = StateStoreMode.DData, HandOffStopMessage = new Basket.Close() })
            .WithSingleton<Orders>("orders", OrdersProps(Props.Create(() => new Orders(fencesReads)), mistake))
            .WithActors((system, registry) => registry.Register<Quotes>(system.ActorOf(Props.Create(() => new Quotes(mistake)), "quotes")));
    }

    /// <summary>A persistent actor stops when a write fails. A shard starts its entities again; nobody does that for a singleton.</summary>
    private static Props OrdersProps(Props book, Mistake mistake) => mistake == Mistake.NoBackoff
        ? book
        : BackoffSupervisor.Props(Backoff.OnStop(
            book, "book", TimeSpan.FromMilliseconds(200), TimeSpan.FromSeconds(2), randomFactor: 0.2, maxNrOfRetries: -1));

    private sealed class BasketRouting(Mistake mistake) : IMessageExtractor
    {
        public string? EntityId(object message) => (message as Basket.ICommand)?.Basket;

        public object EntityMessage(object message) => message;

        public string ShardId(object message) => ShardId(EntityId(message)!);

        /// <summary>.NET seeds the hash codes of strings anew in every process.</summary>
        public string ShardId(string entityId, object? messageHint = null) =>
            $"{(uint)(mistake == Mistake.HashCodeShard ? entityId.GetHashCode() : Akka.Util.MurmurHash.StringHash(entityId)) % Shards}";
    }
}
