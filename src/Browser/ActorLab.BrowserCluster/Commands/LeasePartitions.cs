using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.BrowserCluster;

/// <summary>The cluster as a partition sees it that names the store of the leases. Any other partition leaves that store alone.</summary>
internal sealed class LeasePartitions(LiveCluster cluster) : IFaultHost
{
    public Set<NodeId> Ids => cluster.Ids.Add(LeaseLinks.Store);

    public FaultPlan InForce => cluster.InForce;

    /// <summary>Returns null unless that command of <c>partition</c> cuts or heals links.</summary>
    public static Command? Find(string name, Func<LiveCluster> reach)
    {
        var network = new NetworkFaultCommands(() => new LeasePartitions(reach()), rule => rule, () => 0);
        return network.Partitions("n1,lease|n2,n3").Append(network.Heal).FirstOrDefault(command => command.Name == name);
    }

    public Task<Injected> Inject(FaultRequest request, CancellationToken cancellationToken) => cluster.Inject(request, cancellationToken);
}
