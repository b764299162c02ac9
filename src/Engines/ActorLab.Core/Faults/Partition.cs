namespace ActorLab.Core;

/// <summary>Builds common network partitions, each as the set of links to cut.</summary>
public static class Partition
{
    /// <summary>Splits the nodes into groups that cannot reach each other. A node that is in no group is isolated.</summary>
    public static Set<Link> Split(Set<NodeId> nodes, Seq<Set<NodeId>> groups) =>
        Cuts(nodes, (a, b) => !groups.Any(group => group.Contains(a) && group.Contains(b)));

    /// <summary>Cuts one node off from all the others, in both directions.</summary>
    public static Set<Link> Isolate(Set<NodeId> nodes, NodeId alone) => Cuts(nodes, (a, b) => a == alone || b == alone);

    /// <summary>
    /// Splits the other nodes into two halves that cannot reach each other, while <paramref name="bridge"/> can reach both.
    /// </summary>
    public static Set<Link> Bridge(Set<NodeId> nodes, NodeId bridge)
    {
        var others = nodes.Remove(bridge);
        var half = others.Take((others.Count + 1) / 2).ToSet();
        return Cuts(others, (a, b) => half.Contains(a) != half.Contains(b));
    }

    /// <summary>
    /// Arranges the nodes in a ring in which each reaches only its nearest neighbours on both sides, enough to form a majority. With four
    /// or more nodes, no two reach the same majority.
    /// </summary>
    public static Set<Link> MajorityRing(Set<NodeId> nodes)
    {
        var reach = ((nodes.Count / 2) + 1) / 2; // 2 * reach + 1 is a majority
        return Cuts(nodes, (a, b) =>
        {
            var apart = Math.Abs(nodes.CountBefore(a) - nodes.CountBefore(b));
            return Math.Min(apart, nodes.Count - apart) > reach;
        });
    }

    private static Set<Link> Cuts(Set<NodeId> nodes, Func<NodeId, NodeId, bool> cut)
    {
        var (all, links) = (nodes.ToArray(), new List<Link>());
        foreach (var from in all)
        {
            foreach (var to in all)
            {
                if (from != to && cut(from, to))
                {
                    links.Add(new Link(from, to));
                }
            }
        }

        return links.ToSet();
    }
}
