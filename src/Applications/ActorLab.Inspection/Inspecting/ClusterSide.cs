using ActorLab.Agent;

namespace ActorLab.Inspection;

/// <summary>The answering members that have the same leader: a whole cluster, or one side of a partition.</summary>
internal sealed class ClusterSide(List<NodeSnapshot> nodes)
{
    public List<NodeSnapshot> Nodes => nodes;

    public string[] Names => field ??= [.. nodes.Select(node => node.Node)];

    /// <summary>The leader's view is the one that counts. Another node stands in while the leader does not answer.</summary>
    public NodeSnapshot View => field ??= nodes.Find(node => node.Node == node.Gossip.Leader) ?? nodes[0];

    public GossipView Gossip => View.Gossip;

    /// <summary>The members that block convergence by being unreachable.</summary>
    public string[] Unreachable => field ??= [.. Gossip.Blockers.Where(blocker => blocker.IsUnreachable).Select(blocker => blocker.Node)];

    /// <summary>The members that are still Up, but have begun their coordinated shutdown.</summary>
    public string[] ShuttingDown =>
        field ??= [.. nodes.Where(node => node.IsShuttingDown && Member(node.Node)?.Status == "Up").Select(node => node.Node)];

    public bool IsDowned => Member(View.Node)?.Status == "Down";

    public static List<ClusterSide> Of(AkkaNode[] all)
    {
        var groups = new List<List<NodeSnapshot>>();
        foreach (var node in all)
        {
            if (node is not { IsStale: false, View: { Gossip.Members.Length: > 0 } snapshot })
            {
                continue;
            }

            if (groups.Find(group => group[0].Gossip.Leader == snapshot.Gossip.Leader && ShareAMember(group[0], snapshot)) is { } known)
            {
                known.Add(snapshot);
            }
            else
            {
                groups.Add([snapshot]);
            }
        }

        var sides = groups.ConvertAll(group => new ClusterSide(group));
        return sides.Count > 1 ? [.. sides.OrderByDescending(side => side.Nodes.Count)] : sides;
    }

    public static bool ShareAMember(NodeSnapshot a, NodeSnapshot b) => Array.Exists(
        a.Gossip.Members, member => Array.Exists(b.Gossip.Members, other => other.Uid == member.Uid && other.Node == member.Node));

    public GossipMember? Member(string node) => Array.Find(Gossip.Members, member => member.Node == node);

    /// <summary>Where singletons belong, and where regions look for their coordinator.</summary>
    public GossipMember? OldestWith(string? role) => Gossip.Members
        .Where(member => member.Status is not ("Joining" or "WeaklyUp" or "Exiting") && (role is null || member.Roles.Contains(role)))
        .MinBy(member => member.UpNumber);

    public AkkaSentence Says(AkkaTopic topic, string text, string? subject = null) => new(topic, Names, text, subject);
}
