using ActorLab.Agent;
using static ActorLab.Inspection.Phrases;

namespace ActorLab.Inspection;

/// <summary>Explains what shard regions and their coordinators are waiting for.</summary>
internal static class ShardingSentences
{
    public static IEnumerable<AkkaSentence> Of(ClusterSide side)
    {
        if (side.IsDowned)
        {
            yield break;
        }

        foreach (var node in side.Nodes)
        {
            foreach (var region in node.Regions)
            {
                if (region.Coordinator is null)
                {
                    var first = Peers(side, region).First(peer => peer.Region.Coordinator is null).Node;
                    yield return side.Says(AkkaTopic.Sharding, Unregistered(side, region), first);
                }
                else if (region.Buffered > 0)
                {
                    var buffered = Peers(side, region).Sum(peer => peer.Region.Buffered ?? 0);
                    var text = $"The regions of {region.Name} buffer {Counted(buffered, "message")} for shards that have no known home, "
                        + "or are starting.";
                    yield return side.Says(AkkaTopic.Sharding, text);
                }
            }

            foreach (var coordinator in node.Coordinators)
            {
                foreach (var text in OfCoordinator(node, coordinator))
                {
                    yield return side.Says(AkkaTopic.Sharding, text);
                }

                if (Imbalance(side, node.Gossip, coordinator) is { } imbalance)
                {
                    yield return imbalance;
                }
            }
        }
    }

    private static IEnumerable<(string Node, RegionView Region)> Peers(ClusterSide side, RegionView region) => side.Nodes
        .SelectMany(node => node.Regions, (node, view) => (node.Node, Region: view))
        .Where(peer => peer.Region.Name == region.Name && peer.Region.Role == region.Role);

    private static string Unregistered(ClusterSide side, RegionView region)
    {
        var waiting = Peers(side, region).Where(peer => peer.Region.Coordinator is null).ToList();
        var buffered = waiting.Sum(peer => peer.Region.Buffered ?? 0);
        var text = $"On {Listed(waiting.Select(peer => peer.Node).Distinct())}, the region {region.Name} waits for its coordinator"
            + (buffered > 0 ? $", with {Counted(buffered, "message")} buffered." : ".");
        if (side.OldestWith(region.Role) is not { } oldest)
        {
            return $"{text} No member{WithRole(region.Role)} is Up to run it.";
        }

        if (side.Nodes.Find(node => node.Uid == oldest.Uid) is not { } asked || oldest.Status != "Up")
        {
            return text;
        }

        foreach (var node in side.Nodes.Where(node => node != asked))
        {
            // A coordinator on a node whose region has another role serves that role alone.
            if (Array.Find(node.Singletons, manager => manager.Runs && RegionOf(manager.Path) == region.Name) is { } elsewhere
                && elsewhere.Role != region.Role && Peers(side, region).Any(peer => peer.Node == node.Node))
            {
                return $"{text} The coordinator runs on {node.Node}, the oldest member{WithRole(elsewhere.Role)}, while the regions ask "
                    + $"{oldest.Node}, the oldest member{WithRole(region.Role)}. Give sharding the role of the coordinator's singleton.";
            }
        }

        if (Array.Exists(asked.Coordinators, own => own is { IsReplicated: true, Allocations: [] } && own.Region == region.Name)
            && WithoutReplicator(side, region.Role) is [_, ..] lacking)
        {
            return $"{text} The coordinator on {asked.Node} must first read its state from the members{WithRole(region.Role)}, but "
                + $"{Listed(lacking, "runs", "run")} no such sharding. Start it there too, or limit it to a role.";
        }

        var duty = $"{text} The oldest member{WithRole(region.Role)}, {oldest.Node}, should run it, but";
        if (!Array.Exists(asked.Regions, own => own.Name == region.Name && !own.IsProxy))
        {
            return $"{duty} does not host this region.";
        }

        return Array.Exists(asked.Singletons, manager => RegionOf(manager.Path) == region.Name)
            ? text
            : $"{duty} has no singleton manager for it. That fails to start if akka.cluster.singleton.role is a role that the node lacks.";
    }

    /// <summary>Sharding has a replicator for each role, which starts with the first region. A proxy does not start it.</summary>
    private static string[] WithoutReplicator(ClusterSide side, string? role) =>
    [
        .. from node in side.Nodes
           where side.Member(node.Node) is { Status: "Up" } member && (role is null || member.Roles.Contains(role))
           where !Array.Exists(node.Regions, region => !region.IsProxy && region.Role == role)
           select node.Node,
    ];

    private static IEnumerable<string> OfCoordinator(NodeSnapshot node, CoordinatorView coordinator)
    {
        if (coordinator.NeededRegions is > 1 and var needed && coordinator.Allocations.Length < needed)
        {
            yield return $"The coordinator on {node.Node} places no shard of {coordinator.Region} until {needed} regions have registered, "
                + $"as min-nr-of-members demands of each new coordinator. It has {coordinator.Allocations.Length}.";
        }

        if (coordinator.Moving.Length > 0)
        {
            yield return $"The coordinator on {node.Node} is moving {Counted(coordinator.Moving.Length, "shard")} of {coordinator.Region}. "
                + "The entities stop, and regions buffer their messages until there is a new home. Their memory does not move.";
        }

        foreach (var (home, shards, hasEnded) in coordinator.Allocations)
        {
            var member = Array.Find(node.Gossip.Members, known => known.Node == home);
            if (shards == 0 || (member?.IsReachable == true && !hasEnded))
            {
                continue;
            }

            var held = $"The coordinator still has {Counted(shards, "shard")} of {coordinator.Region} assigned to {home}";
            var margin = node.Settings.RemovalMarginMillis;
            yield return (member is null || hasEnded, margin) switch
            {
                (false, _) => $"{held}, which is unreachable. It reassigns shards only after their node is removed.",
                (true, > 0) => $"{held}, whose region is gone. It reassigns a downed node's shards {Seconds(margin)} after the removal.",
                _ => $"{held}, whose region is gone.",
            };
        }
    }

    /// <returns>Null if the shards are spread evenly enough, or if the allocation strategy is not one of Akka's two.</returns>
    private static AkkaSentence? Imbalance(ClusterSide side, GossipView gossip, CoordinatorView coordinator)
    {
        if (coordinator is { Allocations: [] } or { RebalanceThreshold: null, RebalanceLimit: null })
        {
            return null;
        }

        var most = coordinator.Allocations.MaxBy(region => region.Shards)!;
        var fewest = coordinator.Allocations.MinBy(region => region.Shards)!;
        if (most.Shards - fewest.Shards <= (coordinator.RebalanceThreshold ?? 1))
        {
            return null;
        }

        var hosts = gossip.Members.Where(member => Array.Exists(coordinator.Allocations, region => region.Node == member.Node));
        string[] unreachable = [.. gossip.Members.Where(member => !member.IsReachable).Select(member => member.Node)];
        string[] joining = [.. gossip.Members.Where(member => member.Status is "Joining" or "WeaklyUp").Select(member => member.Node)];
        string[] versions = [.. hosts.Select(member => member.Version).Distinct().Order(StringComparer.Ordinal)];
        var pace = (unreachable, joining, versions) switch
        {
            ([_, ..], _, _) => $"No rebalance starts while {Listed(unreachable, "is", "are")} unreachable.",
            (_, [_, ..], _) => $"No rebalance starts while {Listed(joining, "is", "are")} joining.",
            (_, _, [_, _, ..]) => $"No rebalance starts while the regions have different versions: {Listed(versions)}.",
            _ when coordinator.RebalanceThreshold == 1 => "A rebalance moves one shard at a time, once in each rebalance-interval.",
            _ => $"A rebalance moves at most {Counted(coordinator.RebalanceThreshold ?? coordinator.RebalanceLimit!.Value, "shard")} "
                + "in each rebalance-interval.",
        };
        var text = $"{most.Node} has {Counted(most.Shards, "shard")} of {coordinator.Region}, and {fewest.Node} has {fewest.Shards}.";
        return side.Says(AkkaTopic.Balance, $"{text} {pace}", most.Node);
    }
}
