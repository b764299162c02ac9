using ActorLab.Cluster;
using ActorLab.Core;
using Akka.Configuration;
using Akka.Persistence.Sql;

namespace ActorLab.Testing;

/// <summary>The HOCON of spec nodes: the lab's own for an algorithm, and Akka's for plain actors, both with short waits.</summary>
public static class SpecHocon
{
    /// <summary>
    /// The failure detector is quicker than the lab's, so that specs are short, and still has the slack of a second and a
    /// half: on a machine that builds something else at the same time, heartbeats come late without any fault.
    /// </summary>
    private const string Quick = """
        akka {
          loglevel = INFO
          stdout-loglevel = OFF

          # What is printed goes to the output of the test.
          loggers = []

          # A crash says good-bye to nobody.
          coordinated-shutdown.run-by-actor-system-terminate = off
          coordinated-shutdown.run-by-clr-shutdown-hook = off
          coordinated-shutdown.terminate-actor-system = off
          cluster.run-coordinated-shutdown-when-down = off

          cluster {
            seed-node-timeout = 2s
            gossip-interval = 100ms
            leader-actions-interval = 100ms
            unreachable-nodes-reaper-interval = 100ms
            failure-detector {
              heartbeat-interval = 100ms
              acceptable-heartbeat-pause = 1500ms
              expected-response-after = 100ms
              min-std-deviation = 100ms
            }
          }
          remote {
            retry-gate-closed-for = 200ms
            dot-netty.tcp {
              hostname = "127.0.0.1"
              public-hostname = "127.0.0.1"

              # A node that crashed is called again soon; nodes of one process start too close together to miss each other.
              connection-timeout = 3s
            }
          }
        }
        actorlab {
          links.probe-each = 100ms
          trace { events = 200000, busy-events = 200000, bytes = 64MiB, busy-bytes = 64MiB }
        }
        """;

    /// <summary>The configuration that all nodes have in common.</summary>
    /// <param name="port">A node's remoting port; 0 for any free one.</param>
    /// <param name="options">The spec's options.</param>
    public static Config For(int port, SpecOptions options) => For(port, options, node: null, stores: null, application: null);

    /// <summary>The whole configuration of one node.</summary>
    internal static Config For(int port, SpecOptions options, NodeId? node, SpecStores? stores, Config? application)
    {
        var own = Merge(
        [
            LabHocon.FromPairs(options.Settings),
            .. node is { } name ? OfNode(options, name) : [],
            options.Config,
            options.IsScripted ? "akka.test.single-expect-default = 20s" : Config.Empty,
        ]);
        if (!options.IsPlain)
        {
            return Merge([own, .. OfLab(port, options.Store)]);
        }

        // A spec has its provider without asking, so settings that choose one are an application's. It gets no database that they lack.
        var isOfApplication = application is not null || own.HasPath("akka.actor.provider");
        var merged = Merge(
        [
            "akka.coordinated-shutdown.exit-clr = off", // The process is the test runner's.
            "akka.actor.telemetry.enabled = on", // StaticStateCheck learns from it which actors have run.
            stores?.Snapshots(own, node!.Value, hasApplication: isOfApplication),
            own,
            PlainActors.Network(port),
            .. application is null ? [] : ApplicationSettings.Confine(application, stores!),
            isOfApplication ? "akka.persistence.journal.plugin = akka.persistence.journal.inmem" : Config.Empty,
            .. PlainActors.Defaults,
            SqlPersistence.DefaultConfiguration,
        ]);
        return PlainActors.WithListener(merged);
    }

    private static Config?[] OfNode(SpecOptions options, NodeId node) =>
    [
        options.ClusterRoles.TryGetValue(node, out var roles)
            ? $"akka.cluster.roles = [{string.Join(", ", roles.Select(LabHocon.Quote))}]"
            : Config.Empty,
        options.NodeConfig.GetValueOrDefault(node),
    ];

    private static Config[] OfLab(int port, StoreKind store) =>
    [
        LabHocon.FromPairs(new Dictionary<string, string>
        {
            ["akka.remote.dot-netty.tcp.port"] = $"{port}",
            ["akka.persistence.journal.plugin"] = NodeSystem.JournalPlugin(store),
            ["akka.persistence.snapshot-store.plugin"] = NodeSystem.SnapshotPlugin(store),
        }),
        Quick,
        LabHocon.Defaults(),
        SqlPersistence.DefaultConfiguration,
    ];

    /// <summary>The strongest layer comes first.</summary>
    private static Config Merge(Config?[] layers) => layers.OfType<Config>().Where(layer => !layer.IsEmpty)
        .DefaultIfEmpty(Config.Empty).Aggregate((upper, lower) => upper.WithFallback(lower));
}
