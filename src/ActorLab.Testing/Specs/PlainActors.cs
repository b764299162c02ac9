using ActorLab.Cluster;
using Akka.Actor;
using Akka.Cluster.Sharding;
using Akka.Cluster.Tools.PublishSubscribe;
using Akka.Cluster.Tools.Singleton;
using Akka.Configuration;
using Akka.DistributedData;
using Akka.Event;
using Akka.TestKit;

namespace ActorLab.Testing;

/// <summary>
/// The settings of nodes with plain actors or an application. They are Akka's own and not the lab's, so that what fails in production
/// fails in a spec. A spec shortens waits, and supplies addresses, stores and a log. <c>PlainSettingsSpecs</c> lists each key that differs.
/// </summary>
internal static class PlainActors
{
    /// <summary>The failure detector keeps Akka's acceptable pause, because heartbeats come late on a busy machine.</summary>
    private const string Waits = """
        akka.remote {
          retry-gate-closed-for = 200ms
          dot-netty.tcp.connection-timeout = 3s

          # The adapter that cuts links hides the end of a connection, so only missing heartbeats show it.
          transport-failure-detector.acceptable-heartbeat-pause = 20s
        }
        akka.cluster {
          seed-node-timeout = 2s
          retry-unsuccessful-join-after = 300ms
          periodic-tasks-initial-delay = 100ms
          gossip-interval = 100ms
          leader-actions-interval = 100ms
          unreachable-nodes-reaper-interval = 100ms
          failure-detector { heartbeat-interval = 100ms, expected-response-after = 100ms }
          split-brain-resolver.stable-after = 2s

          # Together these wait 15 s for a hand-over, as Akka's do.
          singleton { hand-over-retry-interval = 300ms, min-number-of-hand-over-retries = 50 }
          singleton-proxy.singleton-identification-interval = 100ms
          sharding { retry-interval = 300ms, rebalance-interval = 1s, handoff-timeout = 10s }
          distributed-data { gossip-interval = 200ms, notify-subscribers-interval = 50ms }
        }
        akka.persistence.journal.spec.circuit-breaker.reset-timeout = 1s
        """;

    /// <summary>What an application would choose for itself, and the serializer of the probes by which a spec sees its links.</summary>
    private static readonly string Basics = $$"""
        akka {
          actor.provider = cluster
          stdout-loglevel = OFF
          loggers = []
          persistence.journal.plugin = akka.persistence.journal.spec
          persistence.journal.spec.class = "ActorLab.Testing.SpecJournal, ActorLab.Testing"

          actor.serializers.actorlab-wire = "ActorLab.Cluster.WireSerializer, ActorLab.Cluster"
          actor.serialization-bindings { "ActorLab.Cluster.LinkProbe+Ping, ActorLab.Cluster" = actorlab-wire }

          # Akka can open two connections to an address that it has quarantined. If a connection serves both directions, the restarted
          # node may then read one while its peer writes to the other, and a resolver with a short wait would down it again.
          remote.use-passive-connections = off
        }
        actorlab.links.probe-each = 100ms
        """;

    /// <summary>All that an application's own settings override.</summary>
    public static Config[] Defaults =>
    [
        Waits,
        Basics,
        LabHocon.Defaults().GetValue("actorlab").AtKey("actorlab"),

        // The serializers of these modules must be known before their first message arrives.
        ClusterSharding.DefaultConfig(),
        Akka.Persistence.Persistence.DefaultConfig(),
        ClusterSingleton.DefaultConfig(),
        DistributedData.DefaultConfig(),
        DistributedPubSub.DefaultConfig(),
    ];

    /// <summary>A port on loopback, behind the adapter that cuts links. This overrides an application's settings.</summary>
    public static Config Network(int port) => $$"""
        akka.remote {
          enabled-transports = [akka.remote.dot-netty.tcp]
          dot-netty.tcp {
            hostname = "127.0.0.1"
            public-hostname = "127.0.0.1"
            port = {{port}}
            public-port = 0
            enable-ssl = off
            applied-adapters = [trttl]
          }
        }
        akka.cluster.seed-nodes = []
        """;

    /// <summary>Adds the logger that serves <c>EventFilter</c> to those that the spec or its application has chosen.</summary>
    public static Config WithListener(Config settings)
    {
        // An application's default logger would print to the console, and a second listener would count each event again.
        var own = settings.GetStringList("akka.loggers", []).Where(logger =>
            !logger.StartsWith(typeof(DefaultLogger).FullName!, StringComparison.Ordinal)
            && !logger.StartsWith(typeof(TestEventListener).FullName!, StringComparison.Ordinal));
        var loggers = own.Append(typeof(SilentListener).AssemblyQualifiedName!).Select(LabHocon.Quote);
        return ConfigurationFactory.ParseString($"akka.loggers = [{string.Join(", ", loggers)}]").WithFallback(settings);
    }

    /// <summary>Until all regions have registered, the first would get every shard, and a fault on another node would hit none.</summary>
    public static async Task AwaitRegions(IEnumerable<ActorSystem> systems)
    {
        var types = from sharding in systems.Select(ClusterSharding.Get)
                    from type in sharding.ShardTypeNames
                    group sharding.ShardRegion(type) by type;
        foreach (var regions in types)
        {
            await Patience.AwaitAssert(async () =>
            {
                var known = await regions.First().Ask<CurrentRegions>(GetCurrentRegions.Instance, TimeSpan.FromSeconds(1));
                Assert.True(known.Regions.Count >= regions.Count(), $"Not all regions of {regions.Key} have registered.");
            });
        }
    }

    /// <summary>Serves <c>EventFilter</c>. It prints nothing, because the node's test kit writes the log to the test's output.</summary>
    private sealed class SilentListener : TestEventListener
    {
        protected override void Print(LogEvent logEvent)
        {
        }
    }
}
