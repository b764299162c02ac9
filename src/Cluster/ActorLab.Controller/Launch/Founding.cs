using ActorLab.Core;

namespace ActorLab.Controller;

/// <summary>Where a living process stands towards the Akka cluster.</summary>
internal enum Membership
{
    /// <summary>It is looking for a cluster.</summary>
    Outside,

    /// <summary>It was told to found one, and has not done so yet.</summary>
    Founder,

    /// <summary>A cluster has welcomed it, and has not made it a member yet.</summary>
    Joining,

    Member,

    /// <summary>It does not answer, so it may be a member.</summary>
    Unknown,
}

/// <summary>A node whose process lives, and the members that it knows.</summary>
internal sealed record Candidate(string Name, NodeLife Life, Membership Membership, Set<string> Knows = default);

/// <summary>What the lab has to do so that the running nodes are one cluster.</summary>
internal abstract record Remedy
{
    public sealed record Found(string Node) : Remedy;

    /// <summary>They wait to be let into a cluster that is gone or has dropped them. Akka lets a process join only once.</summary>
    public sealed record Restart(Set<string> Nodes) : Remedy;

    /// <summary>They hold the cluster, or may, and a majority of the lab waits outside because it cannot reach them.</summary>
    public sealed record End(Set<string> Nodes, Set<string> Majority) : Remedy;
}

/// <summary>
/// Decides who founds the Akka cluster. A node cannot: that nobody answers it may mean a cut or a busy machine. The lab knows which
/// processes live, so it has a cluster founded only when none of them can be in one.
/// </summary>
internal static class Founding
{
    /// <summary>A founder that is cut off from most of the lab would keep the others from ever forming a cluster.</summary>
    public static bool MayFound(string node, IReadOnlyList<string> all, FaultPlan faults) => 2 * all.Count(other => AreLinked(node, other, faults)) >= all.Count;

    /// <param name="living">The nodes that have a process.</param>
    /// <param name="all">All nodes of the lab.</param>
    /// <param name="faults">In force.</param>
    /// <param name="mayEnd">Whether processes may be ended, as in a lab where the resolver does that anyway.</param>
    /// <returns>Null if there is nothing to do but wait.</returns>
    public static Remedy? Next(IReadOnlyList<Candidate> living, IReadOnlyList<string> all, FaultPlan faults, bool mayEnd)
    {
        if (living.FirstOrDefault(node => node.Membership == Membership.Founder) is { } founder)
        {
            return new Remedy.Found(founder.Name);
        }

        var outside = living.Where(node => node.Membership == Membership.Outside).Select(node => node.Name).ToList();
        var inside = living.Where(node => node.Membership != Membership.Outside).ToList();
        var best = outside.Where(node => MayFound(node, all, faults))
            .Select(node => (Node: node, Side: outside.Where(other => AreLinked(node, other, faults)).ToSet()))
            .OrderByDescending(one => one.Side.Count).FirstOrDefault();
        if (inside.Count == 0)
        {
            return best.Node is null ? null : new Remedy.Found(best.Node);
        }

        if (!mayEnd)
        {
            return null;
        }

        if (inside.Where(IsStranded).Select(node => node.Name).ToSet() is { IsEmpty: false } stranded)
        {
            return new Remedy.Restart(stranded);
        }

        return 2 * best.Side.Count > all.Count && inside.All(IsOutOfReach) ? new Remedy.End(inside.Select(node => node.Name).ToSet(), best.Side) : null;

        bool IsStranded(Candidate node) => node.Membership == Membership.Joining && !inside.Any(other =>
            other.Membership == Membership.Unknown ? node.Knows.Contains(other.Name) : other.Membership == Membership.Member && other.Knows.Contains(node.Name));

        // A process on a machine that does not answer cannot be ended, so the majority has to wait for it.
        bool IsOutOfReach(Candidate node) =>
            node.Life == NodeLife.Paused || (node.Life == NodeLife.Running && !best.Side.Any(other => AreLinked(node.Name, other, faults)));
    }

    private static bool AreLinked(string one, string other, FaultPlan faults) =>
        !faults.IsCut(new NodeId(one), new NodeId(other)) && !faults.IsCut(new NodeId(other), new NodeId(one));
}
