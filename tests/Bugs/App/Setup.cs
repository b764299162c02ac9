using Akka.Cluster.Hosting.SBR;
using Akka.Cluster.Sharding;
using Akka.Pattern;
using Akka.Persistence.Sql.Hosting;
using Akka.Remote.Hosting;

namespace Bugs;

/// <summary>The configuration that the features share.</summary>
internal static class Setup
{
    /// <summary>The timings are shorter than Akka's defaults, so that a fault shows its effect within seconds.</summary>
    public static AkkaConfigurationBuilder WithCluster(this AkkaConfigurationBuilder akka) => akka
        .WithRemoting("127.0.0.1", 4053)
        .WithClustering(new ClusterOptions { SplitBrainResolver = new KeepMajorityOption() })
        .WithSettings("""
            akka.cluster.seed-nodes = ["akka.tcp://app@127.0.0.1:4053"]
            akka.cluster.split-brain-resolver.stable-after = 6s
            akka.cluster.seed-node-timeout = 2s
            akka.cluster.sharding.rebalance-interval = 3s
            akka.remote.retry-gate-closed-for = 1s
            akka.persistence.journal-plugin-fallback.circuit-breaker.reset-timeout = 2s
            akka.persistence.snapshot-store-plugin-fallback.circuit-breaker.reset-timeout = 2s
            """);

    public static AkkaConfigurationBuilder WithSettings(this AkkaConfigurationBuilder akka, string hocon) =>
        akka.AddHocon(hocon, HoconAddMode.Prepend);

    public static AkkaConfigurationBuilder WithSqlDefaults(this AkkaConfigurationBuilder akka) =>
        akka.WithSqlPersistence("Host=database.invalid;Database=app", LinqToDB.ProviderName.PostgreSQL15);

    /// <summary>The replay filter is off, because it loses events with this journal. The feature SqlDefaults shows that.</summary>
    public static AkkaConfigurationBuilder WithDatabase(this AkkaConfigurationBuilder akka) =>
        akka.WithSqlDefaults().WithSettings("akka.persistence.journal.sql.replay-filter.mode = off");

    public static AkkaConfigurationBuilder WithEntities<TEntity>(
        this AkkaConfigurationBuilder akka, Func<ActorSystem, string, Props> entity, ShardOptions? options = null, int shards = 6)
    {
        options ??= new ShardOptions();
        options.StateStoreMode = StateStoreMode.DData;
        options.HandOffStopMessage ??= new Close();
        var extractor = HashCodeMessageExtractor.Create(shards, message => (message as IHasKey)?.Key);
        return akka.WithShardRegion<TEntity>(typeof(TEntity).Name, (system, _) => key => entity(system, key), extractor, options);
    }

    /// <summary>Starts the actor again when it stops, as a persistent actor does after a failed write.</summary>
    public static Props WithBackoff(this Props actor) => BackoffSupervisor.Props(
        Backoff.OnStop(actor, "actor", TimeSpan.FromMilliseconds(200), TimeSpan.FromSeconds(2), randomFactor: 0.2, maxNrOfRetries: -1));
}
