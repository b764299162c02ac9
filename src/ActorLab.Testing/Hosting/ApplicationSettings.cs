using Akka.Configuration;

namespace ActorLab.Testing;

/// <summary>Keeps an application inside its spec: off its real stores, its fixed ports and its service discovery.</summary>
internal static class ApplicationSettings
{
    /// <summary>Cluster Bootstrap may still start, but it finds no contact point, and stops when the spec has formed the cluster.</summary>
    private const string NoDiscovery = """
        akka.discovery { method = config, config.services-path = actorlab.no-services }
        actorlab.no-services { none.endpoints = [] }
        akka.management {
          http { hostname = "127.0.0.1", bind-hostname = "127.0.0.1", port = 0, bind-port = 0 }
          cluster.bootstrap.contact-point-discovery.discovery-method = akka.discovery
        }
        """;

    /// <summary>Without a class, a node gets the lab's durable store.</summary>
    private const string NoDurableStore = """
        akka.cluster.distributed-data.durable.store-actor-class = ""
        akka.cluster.sharding.distributed-data.durable.store-actor-class = ""
        """;

    private const string FreeConsolePort = """petabridge.cmd { host = "127.0.0.1", port = 0 }""";

    /// <summary>The application's settings, under the overrides that confine it.</summary>
    public static Config[] Confine(Config application, SpecStores stores) =>
        [NoDiscovery, NoDurableStore, FreeConsolePort, new ApplicationStores(application, stores).Overrides(), application];
}
