using System.Diagnostics;
using ActorLab.Cluster.Inspection;
using Akka.Cluster;

namespace ActorLab.Cluster;

/// <summary>A node's status, and what it can do to the Akka cluster's membership.</summary>
public sealed class ClusterView(LabNode node, IReadOnlyDictionary<NodeId, AkkaAddress> peers)
{
    private static readonly DateTime ProcessBegan = Process.GetCurrentProcess().StartTime.ToUniversalTime();

    private AkkaCluster Cluster => AkkaCluster.Get(node.System);

    public NodeStatus Status()
    {
        var state = Cluster.State;
        var self = Cluster.SelfAddress;
        return new NodeStatus(
            node.Node.Name,
            node.Incarnation,
            Environment.ProcessId,
            Math.Round((DateTime.UtcNow - ProcessBegan).TotalSeconds, 3),
            node.System.Name,
            self.ToString(),
            Cluster.SelfMember.Status.ToString(),
            [.. state.Members.Select(member => ToStatus(member, state)).OrderBy(member => member.Node, StringComparer.Ordinal)],
            state.Leader is { } leader ? NameOf(leader) : null,
            [.. node.Scenarios.Select(scenario => scenario.Plan)],
            [.. node.Scenarios.SelectMany(scenario => scenario.Roles, (scenario, role) => ToStatus(scenario, role))],
            node.Links.Plan.Version,
            new JournalStatus(node.Roles.Sum(role => role.Commits), node.Roles.Sum(role => role.DurableTurns)));
    }

    /// <summary>Akka ignores it if this node is in a cluster already.</summary>
    public void Found() => Cluster.Join(Cluster.SelfAddress);

    public void Leave() => Cluster.Leave(Cluster.SelfAddress);

    /// <summary>Null until <see cref="Watch"/>.</summary>
    public AkkaView? Actors { get; private set; }

    public void Watch(Akka.Actor.ActorSystem system) => Actors = new AkkaView((Akka.Actor.ExtendedActorSystem)system, NameOf);

    /// <returns>False when the lab has no such node.</returns>
    public bool Join(string name) => To(name, Cluster.Join);

    /// <inheritdoc cref="Join"/>
    public bool Down(string name) => To(name, Cluster.Down);

    private bool To(string name, Action<AkkaAddress> change)
    {
        if (!peers.TryGetValue(new NodeId(name), out var address))
        {
            return false;
        }

        change(address);
        return true;
    }

    private static RoleStatus ToStatus(HostedScenario scenario, HostedRole role) => new(
        scenario.Name, role.Address.ToString(), role.Incarnation, role.Running, role.HaltReason is not null, role.HaltReason)
    {
        Broke = role.Broke,
        Trouble = role.Trouble,
        FeedGap = scenario.Feed?.Gap,
    };

    private MemberStatus ToStatus(Member member, ClusterEvent.CurrentClusterState state) => new(
        NameOf(member.Address),
        member.Address.ToString(),
        member.Status.ToString(),
        !state.Unreachable.Contains(member),
        [.. member.Roles]);

    private string NameOf(AkkaAddress address) => NameOf(address, peers);

    internal static string NameOf(AkkaAddress address, IReadOnlyDictionary<NodeId, AkkaAddress> peers) =>
        peers.Where(peer => peer.Value.Equals(address)).Select(peer => peer.Key.Name).FirstOrDefault() ?? address.ToString();
}
