using ActorLab.Agent;
using ActorLab.Core;
using static ActorLab.Inspection.Phrases;

namespace ActorLab.Inspection;

/// <summary>Explains why a node has not yet joined, become Up, left or been removed.</summary>
internal static class MembershipSentences
{
    public static IEnumerable<AkkaSentence> Of(ClusterSide side)
    {
        if (side.IsDowned)
        {
            string[] downed = [.. side.Names.Where(node => side.Member(node)?.Status == "Down")];
            var text = $"{Listed(downed, "is", "are")} Down, and will shut down.";
            yield return side.Says(AkkaTopic.Membership, text, downed.FirstOrDefault());
            yield break;
        }

        if (side.ShuttingDown is [_, ..] stopping)
        {
            var text = $"{Listed(stopping, "is", "are")} shutting down, but still Up: a coordinated shutdown leaves the cluster only after "
                + "its earlier phases, such as the hand-over of shards.";
            yield return side.Says(AkkaTopic.Membership, text, stopping[0]);
        }

        if (Array.FindAll(side.Gossip.Members, member => member.Status != "Up") is { Length: > 0 } changing)
        {
            foreach (var same in changing.GroupBy(member => member.Status, member => member.Node))
            {
                yield return OfStatus(side, same.Key, [.. same]);
            }
        }
        else if (side.Gossip.Blockers.Length > 0)
        {
            yield return side.Says(AkkaTopic.Gossip, side.Unreachable.Length > 0
                ? $"Gossip cannot converge {Until(side)}. Meanwhile, the leader {side.Gossip.Leader} moves nobody to Up and removes nobody."
                : $"Gossip has not converged yet: {Unseen(side)}.");
        }
    }

    /// <returns>Null for a member, and for a process that is down.</returns>
    public static AkkaSentence? OfOutsider(AkkaNode process, List<ClusterSide> sides)
    {
        var name = process.Name;
        if (process.IsStale)
        {
            var state = process.Life == NodeState.Paused ? "is paused" : "does not answer the lab";
            return new AkkaSentence(AkkaTopic.Outside, [name], $"{name} {state}, so its own view is unknown.", name);
        }

        return process.View switch
        {
            null when process.Life == NodeState.Starting => new(AkkaTopic.Membership, [name], $"{name} is starting.", name),
            null when process.Life == NodeState.Running =>
                new(AkkaTopic.Membership, [name], $"The first report of {name} has not arrived yet."),
            { HasEnded: true } =>
                new(AkkaTopic.Outside, [name], $"{name} has shut down its part of the cluster. It must restart to join.", name),
            { Gossip.Members: [] } node =>
                OfOldIncarnation(node, sides) ?? new(AkkaTopic.Membership, [name], WhyNotJoined(node, sides), name),
            _ => null,
        };
    }

    private static AkkaSentence OfStatus(ClusterSide side, string status, string[] nodes)
    {
        var start = $"{Listed(nodes, "is", "are")} {status}";
        var isJoining = status is "Joining" or "WeaklyUp";
        if (isJoining && Shortage(side) is { } shortage)
        {
            return side.Says(AkkaTopic.BlockedJoin, $"{start}. Nobody becomes Up until {shortage}.", nodes[0]);
        }

        var goal = isJoining ? "moved to Up" : status == "Leaving" ? "moved to Exiting" : "removed";
        if (side.Unreachable.Length > 0)
        {
            var topic = isJoining ? AkkaTopic.BlockedJoin : AkkaTopic.Membership;
            return side.Says(topic, $"{start}, and cannot be {goal} {Until(side)}.", nodes[0]);
        }

        var when = status switch
        {
            "Exiting" => "after handing over and shutting down",
            "Down" when nodes.Any(node => side.Member(node)!.IsReachable) => "once a failure detector misses the heartbeats",
            _ when side.Gossip.Blockers.Length > 0 => $"once gossip converges: {Unseen(side)}",
            _ => $"by the leader {side.Gossip.Leader}",
        };
        return side.Says(AkkaTopic.Membership, $"{start}, and will be {goal} {when}.", nodes[0]);
    }

    private static string? Shortage(ClusterSide side)
    {
        foreach (var (needed, role) in side.View.Settings.Minimums)
        {
            var count = side.Gossip.Members.Count(member => role is null || member.Roles.Contains(role));
            if (count < needed)
            {
                var withRole = role is null ? "" : $" with the role {role}";
                return $"the cluster has {Counted(needed, "member")}{withRole}, as min-nr-of-members demands. It has {count}";
            }
        }

        return null;
    }

    private static AkkaSentence? OfOldIncarnation(NodeSnapshot node, List<ClusterSide> sides)
    {
        var name = node.Node;
        if (node.Joining?.FoundsInMillis is not null
            || sides.Find(side => !side.IsDowned && side.Member(name) is { } member && member.Uid != node.Uid) is not { } cluster)
        {
            return null;
        }

        string[] others = [.. cluster.Unreachable.Where(other => other != name)];
        var text = others.Length > 0
            ? $"{name} cannot join {Until(others)}. The old incarnation of {name} must be removed first, and that needs convergence."
            : $"{name} has restarted, and cannot join until its old incarnation is removed. That one is {cluster.Member(name)!.Status}.";
        return new AkkaSentence(AkkaTopic.BlockedJoin, [name], text, name);
    }

    private static string WhyNotJoined(NodeSnapshot node, List<ClusterSide> sides)
    {
        var name = node.Node;
        if (node.Joining is { Seeds: [] })
        {
            return $"{name} is in no cluster and has no seed nodes. It joins only through Cluster Bootstrap or a call of Join.";
        }

        if (node.Joining is not { IsAskingSeeds: true } joining)
        {
            var absent = sides.Count == 0 ? ", but no running node is a member of one" : "";
            return $"{name} waits to be welcomed into a cluster{absent}. If no welcome comes, it asks again after "
                + "retry-unsuccessful-join-after.";
        }

        string[] seeds = [.. joining.Seeds.Where(seed => seed != name)];
        if (joining.FoundsInMillis is { } millis)
        {
            return $"{name} is the first seed node. Unless it finds a cluster through {Listed(seeds)}, it forms a new one {In(millis)}.";
        }

        var waits = $"{name} waits for a seed node to let it in, and keeps asking {Listed(seeds)}.";
        return sides.Count > 0 ? waits : $"{waits} Only the first seed node, {joining.Seeds[0]}, forms a new cluster by itself.";
    }

    private static string Until(ClusterSide side) => Until(side.Unreachable);

    private static string Until(string[] unreachable) => unreachable.Length == 1
        ? $"until {unreachable[0]}, which is unreachable, returns or is downed"
        : $"until {Listed(unreachable)}, which are unreachable, return or are downed";

    private static string Unseen(ClusterSide side) => $"{side.View.Node} waits to hear that "
        + $"{Listed([.. side.Gossip.Blockers.Select(blocker => blocker.Node)], "has", "have")} seen the newest state";
}
