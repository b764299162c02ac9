using ActorLab.Agent;
using static ActorLab.Applications.Phrases;

namespace ActorLab.Applications;

/// <summary>Explains what singletons and shards are waiting for.</summary>
internal static class PlacementSentences
{
    /// <returns>Null if it runs, and nothing is about to change.</returns>
    public static AkkaSentence? OfSingleton(long now, SingletonFrame singleton, List<ClusterSide> sides)
    {
        if (singleton is { Phase: SingletonPhase.Running, Next: null, Buffered: 0 } && sides.Count == 1)
        {
            return null;
        }

        var name = Capitalized(SingletonName(singleton.Path));
        var homes = Listed(singleton.Homes);
        if (singleton.Phase == SingletonPhase.Duplicated)
        {
            return new AkkaSentence(AkkaTopic.SplitBrain, [], $"{name} runs on {homes} at the same time.");
        }

        var state = singleton switch
        {
            { Phase: SingletonPhase.Running } => $"runs on {homes}",
            { Phase: SingletonPhase.HandingOver } => $"must stop on {homes} before another node starts it",
            { Phase: SingletonPhase.Unknown, Homes: [] } => "runs on no node that answers",
            { Phase: SingletonPhase.Unknown } => $"was last seen on {homes}, which does not answer",
            { MissingSince: { } since } when now - since >= 1_000_000 => $"has run nowhere for {(now - since) / 1_000_000} s",
            _ => "runs nowhere",
        };
        var wait = sides.Where(side => !side.IsDowned).Select(side => WaitOf(side, singleton)).FirstOrDefault(text => text is not null);
        if (wait is null && singleton.Phase == SingletonPhase.Running)
        {
            var unfound = $"{name} {state}, but proxies that have not found it buffer {Counted(singleton.Buffered, "message")}. "
                + "If that lasts, compare their singleton-name and role with the manager's.";
            return singleton.Buffered > 0 ? new AkkaSentence(AkkaTopic.Singleton, [], unfound) : null;
        }

        var buffered = singleton.Buffered > 0 ? $" Proxies buffer {Counted(singleton.Buffered, "message")} for it." : "";
        return new AkkaSentence(AkkaTopic.Singleton, [], $"{name} {state}. {wait}".TrimEnd() + buffered);
    }

    public static IEnumerable<AkkaSentence> OfSharding(ClusterSide side)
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
                    yield return side.Says(AkkaTopic.Sharding, Unregistered(side, region));
                }
                else if (region.Buffered > 0)
                {
                    yield return side.Says(AkkaTopic.Sharding, Buffering(side, region.Name));
                }
            }

            foreach (var coordinator in node.Coordinators)
            {
                foreach (var text in OfCoordinator(node, coordinator))
                {
                    yield return side.Says(AkkaTopic.Sharding, text);
                }
            }
        }
    }

    /// <summary>Why this side does not start the singleton; null if it runs there, or the reason is unknown.</summary>
    private static string? WaitOf(ClusterSide side, SingletonFrame singleton)
    {
        var managers = side.Nodes.SelectMany(node => node.Singletons, (node, manager) => (node.Node, Manager: manager))
            .Where(found => found.Manager.Path == singleton.Path).ToList();
        if (managers.Count == 0)
        {
            var lack = $"{Listed(side.Names, "has", "have")} no manager that could start it. Only a node with its role can have one.";
            return singleton.Homes.Length == 0 ? lack : null;
        }

        var (next, waiting) = managers.Find(found => found.Node == singleton.Next);
        var role = managers[0].Manager.Role;
        return waiting switch
        {
            { State: "AcquiringLease" } => $"{next} waits for its lease.",
            { WaitsFor: { } older } => $"{next} takes over when {older} has handed it over, or is removed.",
            { StartsInMillis: { } millis } =>
                $"{next} takes over {In(millis)} at the latest, after the removal margin, which gives a removed node time to stop.",
            not null => $"{next} is next in line.",
            _ when managers.Exists(found => found.Manager.Runs) => null,
            _ => OldestOf(side, role) switch
            {
                null => singleton.Homes.Length == 0 ? $"It needs a member{WithRole(role)} that is Up." : null,
                { IsReachable: false } oldest => $"It can move only after {oldest.Node}, the oldest member{WithRole(role)}, is removed.",
                var oldest when oldest.Status != "Up" || singleton.Homes.Length > 0 => null,
                { Node: var oldest } when side.Nodes.Exists(node => node.Node == oldest && node.Uid == side.Member(oldest)!.Uid)
                    && !managers.Exists(found => found.Node == oldest) =>
                    $"It belongs on {oldest}, the oldest member{WithRole(role)}, which has no manager for it.",
                var oldest => $"It belongs on {oldest.Node}, the oldest member{WithRole(role)}.",
            },
        };
    }

    private static string Buffering(ClusterSide side, string region)
    {
        var buffered = side.Nodes.SelectMany(node => node.Regions).Where(view => view.Name == region).Sum(view => view.Buffered ?? 0);
        return $"The regions of {region} buffer {Counted(buffered, "message")} for shards that have no known home, or are starting.";
    }

    private static string Unregistered(ClusterSide side, RegionView region)
    {
        var waiting = side.Nodes.SelectMany(node => node.Regions, (node, view) => (node.Node, View: view))
            .Where(found => found.View.Name == region.Name && found.View.Coordinator is null).ToList();
        var buffered = waiting.Sum(found => found.View.Buffered ?? 0);
        var text = $"On {Listed(waiting.Select(found => found.Node).Distinct())}, the region {region.Name} waits for its coordinator"
            + (buffered > 0 ? $", with {Counted(buffered, "message")} buffered." : ".");
        if (OldestOf(side, region.Role) is not { } oldest)
        {
            return $"{text} No member{WithRole(region.Role)} is Up to run it.";
        }

        var host = side.Nodes.Find(node => node.Uid == oldest.Uid);
        return host is not null && oldest.Status == "Up" && !Array.Exists(host.Regions, own => own.Name == region.Name && !own.IsProxy)
            ? $"{text} The oldest member{WithRole(region.Role)}, {oldest.Node}, should run it, but does not host this region."
            : text;
    }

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

    private static GossipMember? OldestOf(ClusterSide side, string? role) => side.Gossip.Members
        .Where(member => member.Status is not ("Joining" or "WeaklyUp") && (role is null || member.Roles.Contains(role)))
        .MinBy(member => member.UpNumber);

    private static string WithRole(string? role) => role is null ? "" : $" with the role {role}";
}
