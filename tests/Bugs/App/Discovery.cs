#if MANAGEMENT
using System.Net;
using Akka.Http.Dsl;
using Akka.Management.Cluster.Bootstrap;
using Akka.Management.Dsl;
using Ceen;
using Ceen.Httpd;

namespace Bugs;

/// <summary>Forms the cluster with Cluster Bootstrap, once all three nodes have been discovered.</summary>
internal static class Discovery
{
    public static void AddTo(AkkaConfigurationBuilder akka) => Leader.AddTo(akka
        .WithSettings("""
            akka.cluster.seed-nodes = []
            akka.discovery.method = kubernetes-api
            akka.management.cluster.bootstrap.contact-point-discovery.required-contact-point-nr = 3
            """)
        .AddStartup((system, _) => Start(system)));

    /// <summary>Akka.Management can start only Ceen 0.9.9 by itself, so its routes are bound here.</summary>
    private static async Task Start(ActorSystem system)
    {
        var management = AkkaManagement.Get(system);
        var server = new ServerConfig();
        foreach (var (path, module) in management.Routes())
        {
            server.AddRoute(path, (IHttpContext request) => module.HandleAsync(new AkkaHttpContext(system, request)));
        }

        _ = HttpServer.ListenAsync(new IPEndPoint(IPAddress.Any, management.Settings.Http.EffectiveBindPort), usessl: false, server);
        await ClusterBootstrap.Get(system).Start();
    }
}
#endif
