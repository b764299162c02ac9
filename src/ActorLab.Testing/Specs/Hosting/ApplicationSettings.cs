using ActorLab.Cluster;
using ActorLab.Cluster.Inspection;
using Akka.Configuration;
using Akka.Hosting;

namespace ActorLab.Testing;

/// <summary>Keeps an application inside its spec: off its real stores, its fixed ports and its service discovery.</summary>
internal static class ApplicationSettings
{
    /// <summary>For an application that starts Akka.Management or Cluster Bootstrap by hand. It then finds no contact point.</summary>
    private const string NoDiscovery = """
        akka.discovery { method = config, config.services-path = actorlab.no-services }
        actorlab.no-services { none.endpoints = [] }
        akka.management {
          http { hostname = "127.0.0.1", bind-hostname = "127.0.0.1", port = 0, bind-port = 0 }
          cluster.bootstrap.contact-point-discovery.discovery-method = akka.discovery
        }
        """;

    private const string FreeConsolePort = """petabridge.cmd { host = "127.0.0.1", port = 0 }""";

    /// <summary>The application's settings, under the overrides that confine it.</summary>
    public static Config[] Confine(Config application, SpecStores stores)
    {
        var extensions = application.GetStringList("akka.extensions", []).Where(name => !IsDiscovery(name)).Select(LabHocon.Quote);
        return
        [
            $"akka.extensions = [{string.Join(", ", extensions)}]",
            NoDiscovery,
            DurableStores(application),
            FreeConsolePort,
            new ApplicationStores(application, stores).Overrides(),
            application,
        ];
    }

    /// <summary>Removes what would win over those overrides, with a real database, address or certificate.</summary>
    public static void Confine(AkkaConfigurationBuilder akka)
    {
        akka.Setups.RemoveWhere(setup => IsDiscovery(setup.GetType().FullName!)
            || setup.GetType().FullName!.Split('.') is ["Akka", "Remote", ..] or ["Akka", "Persistence", "Sql", ..]);

        // Akka.Hosting adds this list to the settings last, and has no public way to change it.
        (AkkaInternals.HostedExtensions.Peek(akka) as List<Type>)?.RemoveAll(type => IsDiscovery(type.FullName!));
    }

    /// <summary>Without a class, a node gets the lab's durable store. It loses what LMDB would, if that is the application's.</summary>
    private static Config DurableStores(Config application)
    {
        var pairs = new Dictionary<string, string>();
        var store = "";
        foreach (var section in (string[])["akka.cluster.distributed-data.durable", "akka.cluster.sharding.distributed-data.durable"])
        {
            store = application.GetString($"{section}.store-actor-class", store);
            var isLost = NodeSystem.IsLmdb(store) && FileDurableStore.IsLostAtRestart(application, $"{section}.lmdb");
            pairs[$"{section}.store-actor-class"] = LabHocon.Quote("");
            pairs[$"{section}.lmdb.{FileDurableStore.BeginsEmpty}"] = isLost ? "on" : "off";
        }

        return LabHocon.FromPairs(pairs);
    }

    private static bool IsDiscovery(string type) => type.Trim().Split('.') is ["Akka", "Management" or "Discovery", ..];
}
