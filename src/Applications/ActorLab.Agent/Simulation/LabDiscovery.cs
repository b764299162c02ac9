using System.Net;
using Akka.Discovery;

namespace ActorLab.Agent;

/// <summary>Answers in the place of Kubernetes or DNS. Akka creates it by name.</summary>
internal sealed class LabDiscovery : ServiceDiscovery
{
    public override Task<Resolved> Lookup(Lookup lookup, TimeSpan resolveTimeout) => Task.FromResult(new Resolved(
        lookup.ServiceName,
        SimulationEntry.Channel.Discover().Select(host => new ResolvedTarget(host, BootstrapOverrides.Port, IPAddress.Parse(host)))));
}
