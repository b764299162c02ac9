using System.Net;
using System.Runtime.InteropServices;
using Akka.Actor;
using Akka.Http.Dsl;
using Akka.Management.Cluster.Bootstrap;
using Akka.Management.Dsl;
using Ceen;
using Ceen.Httpd;

using var system = ActorSystem.Create("bootstrap", """
    akka.actor.provider = cluster
    akka.cluster.split-brain-resolver.stable-after = 6s
    akka.remote.retry-gate-closed-for = 1s
    akka.discovery.method = kubernetes-api
    akka.management.cluster.bootstrap.contact-point-discovery.required-contact-point-nr = 3
    """);
using var leaves = PosixSignalRegistration.Create(PosixSignal.SIGTERM, signal =>
{
    signal.Cancel = true;
    _ = system.Terminate();
});

// Akka.Management can start only Ceen 0.9.9 by itself, so its routes are bound here.
var management = AkkaManagement.Get(system);
var server = new ServerConfig();
foreach (var (path, module) in management.Routes())
{
    server.AddRoute(path, (IHttpContext request) => module.HandleAsync(new AkkaHttpContext(system, request)));
}

_ = HttpServer.ListenAsync(new IPEndPoint(IPAddress.Any, management.Settings.Http.EffectiveBindPort), usessl: false, server);
await ClusterBootstrap.Get(system).Start();
await system.WhenTerminated;
