using Akka.Cluster.Sharding;
using Akka.Cluster.Tools.PublishSubscribe;
using Akka.Cluster.Tools.Singleton;
using Akka.Configuration;
using Akka.Configuration.Hocon;
using Akka.DistributedData;
using Akka.Persistence.Sql;
using Akka.TestKit;

namespace ActorLab.Specs;

/// <summary>Plain actors run under Akka's own settings. The manual's page on multi-node specs describes each exception here.</summary>
public sealed class PlainSettingsSpecs(ITestOutputHelper output)
{
    private static readonly string[] ShorterWaits =
    [
        "akka.cluster.distributed-data.gossip-interval",
        "akka.cluster.distributed-data.notify-subscribers-interval",
        "akka.cluster.failure-detector.expected-response-after",
        "akka.cluster.failure-detector.heartbeat-interval",
        "akka.cluster.gossip-interval",
        "akka.cluster.leader-actions-interval",
        "akka.cluster.periodic-tasks-initial-delay",
        "akka.cluster.retry-unsuccessful-join-after",
        "akka.cluster.seed-node-timeout",
        "akka.cluster.sharding.handoff-timeout",
        "akka.cluster.sharding.rebalance-interval",
        "akka.cluster.sharding.retry-interval",
        "akka.cluster.singleton-proxy.singleton-identification-interval",
        "akka.cluster.singleton.hand-over-retry-interval",
        "akka.cluster.split-brain-resolver.stable-after",
        "akka.cluster.unreachable-nodes-reaper-interval",
        "akka.remote.dot-netty.tcp.connection-timeout",
        "akka.remote.retry-gate-closed-for",
        "akka.remote.transport-failure-detector.acceptable-heartbeat-pause",
    ];

    private static readonly string[] Others =
    [
        // With its shorter interval, this count gives a hand-over as much time as Akka does.
        "akka.cluster.singleton.min-number-of-hand-over-retries",

        // The network.
        "akka.remote.dot-netty.tcp.applied-adapters",
        "akka.remote.dot-netty.tcp.hostname",
        "akka.remote.dot-netty.tcp.port",
        "akka.remote.dot-netty.tcp.public-hostname",
        "akka.remote.use-passive-connections",

        // The probes that watch the links.
        "akka.actor.serialization-bindings.ActorLab.Cluster.LinkProbe+Ping, ActorLab.Cluster",
        "akka.actor.serializers.actorlab-wire",

        // The check of static fields, which must know the actors of each node.
        "akka.actor.telemetry.enabled",

        // The stores.
        "akka.cluster.distributed-data.durable.lmdb.dir",
        "akka.cluster.distributed-data.durable.store-actor-class",
        "akka.cluster.sharding.distributed-data.durable.lmdb.dir",
        "akka.cluster.sharding.distributed-data.durable.store-actor-class",
        "akka.persistence.journal.plugin",
        "akka.persistence.journal.spec.circuit-breaker.reset-timeout",
        "akka.persistence.journal.spec.class",
        "akka.persistence.snapshot-store.local.dir",

        // The log.
        "akka.loggers",
        "akka.stdout-loglevel",
    ];

    [Fact(Timeout = LabSpec.Limit)]
    public async Task Only_the_listed_keys_differ_from_those_of_Akka()
    {
        await using var spec = await LabSpec.Start(output, new SpecOptions { Nodes = 1, Actors = _ => Task.CompletedTask });
        var own = spec[n1].System.Settings.Config;
        var akka = AkkaDefaults();

        var (ownValues, akkaValues) = (Leaves(own.Root, "").ToDictionary(), Leaves(akka.Root, "").ToDictionary());
        var different = ownValues.Keys.Union(akkaValues.Keys)
            .Where(key => !key.StartsWith("actorlab.", StringComparison.Ordinal))
            .Where(key => ownValues.GetValueOrDefault(key) != akkaValues.GetValueOrDefault(key));

        Assert.Equal(string.Join('\n', ShorterWaits.Concat(Others).Order()), string.Join('\n', different.Order()));
        Assert.All(ShorterWaits, key => Assert.True(own.GetTimeSpan(key) < akka.GetTimeSpan(key), $"{key} is not shorter."));
    }

    [Theory(Timeout = LabSpec.Limit)]
    [Trait("Tier", "CI")]
    [InlineData("", 10)]
    [InlineData("akka.remote.dot-netty.tcp.maximum-frame-size = 256kB", 200_000)]
    public async Task A_message_over_the_frame_size_is_dropped(string hocon, int firstToArrive)
    {
        await using var spec = await LabSpec.Start(output, new SpecOptions { Nodes = 2, Actors = _ => Task.CompletedTask, Config = hocon });
        var probe = spec[n2].Kit.CreateTestProbe();
        var remote = spec[n1].System.ActorSelection(probe.Ref.Path.ToStringWithAddress(spec[n2].Address));

        remote.Tell(new byte[200_000]);
        remote.Tell(new byte[10]);

        Assert.Equal(firstToArrive, (await probe.ExpectMsgAsync<byte[]>(Patience.Usual)).Length);
    }

    /// <summary>The reference settings of each module that a spec loads, for a program that chooses the cluster.</summary>
    private static Config AkkaDefaults() => new Config[]
    {
        "akka.actor.provider = cluster",
        TestKitBase.DefaultConfig,
        ConfigurationFactory.FromResource<Akka.Cluster.Cluster>("Akka.Cluster.Configuration.Cluster.conf"),
        ConfigurationFactory.FromResource<Akka.Remote.RemoteSettings>("Akka.Remote.Configuration.Remote.conf"),
        ClusterSharding.DefaultConfig(),
        ClusterSingleton.DefaultConfig(),
        DistributedData.DefaultConfig(),
        DistributedPubSub.DefaultConfig(),
        Akka.Persistence.Persistence.DefaultConfig(),
        SqlPersistence.DefaultConfiguration,
        ConfigurationFactory.Default(),
    }.Aggregate((upper, lower) => upper.WithFallback(lower));

    private static IEnumerable<KeyValuePair<string, string>> Leaves(HoconValue value, string path) => value.IsObject()
        ? value.GetObject().Items.SelectMany(item => Leaves(item.Value, $"{path}.{item.Key}".TrimStart('.')))
        : [new(path, value.IsArray() ? string.Join(", ", value.GetStringList()) : Plain(value.GetString()))];

    private static string Plain(string? text) => text switch
    {
        "off" => "false",
        "on" => "true",
        _ => text ?? "",
    };
}
