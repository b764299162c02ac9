using ActorLab.Cluster;
using Akka.Actor;
using Akka.Cluster.Sharding;
using Akka.Cluster.Tools.PublishSubscribe;
using Akka.Cluster.Tools.Singleton;
using Akka.Configuration;
using Akka.DistributedData;

namespace ActorLab.Testing;

/// <summary>What the nodes of a spec with <see cref="SpecOptions.Actors"/> have in place of the lab's narrow set-up for roles.</summary>
internal static class PlainActors
{
    /// <summary>Akka's own serializers and dispatchers, a resolver with short times, and stores that all nodes share.</summary>
    public static Config Hocon => ConfigurationFactory.ParseString("""
        akka {
          remote.untrusted-mode = off

          # Akka can open two connections to an address that it has quarantined. If a connection serves both directions, the restarted
          # node may then read one while its peer writes to the other, and the quick resolver below would down it again.
          remote.use-passive-connections = off

          actor.default-dispatcher.executor = default-executor
          actor.serializers {
            json = "Akka.Serialization.NewtonSoftJsonSerializer, Akka"
            bytes = "Akka.Serialization.ByteArraySerializer, Akka"
            proto = "Akka.Remote.Serialization.ProtobufSerializer, Akka.Remote"
            daemon-create = "Akka.Remote.Serialization.DaemonMsgCreateSerializer, Akka.Remote"
            akka-persistence-message = "Akka.Persistence.Serialization.PersistenceMessageSerializer, Akka.Persistence"
            akka-persistence-snapshot = "Akka.Persistence.Serialization.PersistenceSnapshotSerializer, Akka.Persistence"
            akka-replicated-data = "Akka.DistributedData.Serialization.ReplicatedDataSerializer, Akka.DistributedData"
            akka-data-replication = "Akka.DistributedData.Serialization.ReplicatorMessageSerializer, Akka.DistributedData"
          }
          coordinated-shutdown.phases {
            cluster-sharding-shutdown-region.timeout = 10s
            cluster-leave.timeout = 5s
            cluster-exiting.timeout = 10s
          }
          cluster {
            downing-provider-class = "Akka.Cluster.SBR.SplitBrainResolverProvider, Akka.Cluster"
            split-brain-resolver.stable-after = 2s
            failure-detector.acceptable-heartbeat-pause = 3s
            singleton.hand-over-retry-interval = 300ms
            singleton.min-number-of-hand-over-retries = 50
            singleton-proxy.singleton-identification-interval = 100ms
          }
          persistence {
            journal.plugin = akka.persistence.journal.spec
            journal.spec.class = "ActorLab.Testing.SpecJournal, ActorLab.Testing"
            journal.spec.circuit-breaker.reset-timeout = 1s
            snapshot-store.plugin = akka.persistence.snapshot-store.local
          }
        }
        """);

    /// <summary>The defaults of Akka's modules, whose serializers must be known before their first message arrives.</summary>
    public static Config Modules => ClusterSharding.DefaultConfig()
        .WithFallback(Akka.Persistence.Persistence.DefaultConfig())
        .WithFallback(ClusterSingleton.DefaultConfig())
        .WithFallback(DistributedData.DefaultConfig())
        .WithFallback(DistributedPubSub.DefaultConfig());

    public static Config SnapshotsIn(string folder) =>
        LabHocon.FromPairs([new("akka.persistence.snapshot-store.local.dir", LabHocon.Quote(folder))]);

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
}
