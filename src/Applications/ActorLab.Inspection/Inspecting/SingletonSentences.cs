using ActorLab.Agent;
using static ActorLab.Inspection.Phrases;

namespace ActorLab.Inspection;

/// <summary>Explains what a singleton, or a proxy of it, is waiting for.</summary>
internal static class SingletonSentences
{
    /// <returns>Null if it runs, and nothing is about to change.</returns>
    public static AkkaSentence? Of(long now, SingletonFrame singleton, List<ClusterSide> sides)
    {
        if (singleton is { Phase: SingletonPhase.Running, Next: null, Buffered: 0 } && sides.Count == 1)
        {
            return null;
        }

        var name = Capitalized(SingletonName(singleton.Path, singleton.Role));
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
            var unfound = $"{name} {state}, but proxies that have not found it buffer {Counted(singleton.Buffered, "message")}.";
            return singleton.Buffered > 0 ? new AkkaSentence(AkkaTopic.Singleton, [], unfound + WhyUnfound(singleton, sides)) : null;
        }

        var buffered = singleton.Buffered > 0 ? $" Proxies buffer {Counted(singleton.Buffered, "message")} for it." : "";
        return new AkkaSentence(AkkaTopic.Singleton, [], $"{name} {state}.{FailedHandOver(singleton, sides)} {wait}".TrimEnd() + buffered);
    }

    private static string WhyUnfound(SingletonFrame singleton, List<ClusterSide> sides)
    {
        foreach (var side in sides)
        {
            var proxies = side.Nodes.SelectMany(node => node.Proxies);
            var proxy = proxies.FirstOrDefault(known => known.Singleton == singleton.Path && known.Buffered > 0);
            if (proxy is not null && side.OldestWith(proxy.Role) is { } asked && !singleton.Homes.Contains(asked.Node))
            {
                var mismatch = proxy.Role == singleton.Role ? "" : " Give them the same role as the manager.";
                return $" They ask {asked.Node}, the oldest member{WithRole(proxy.Role)}.{mismatch}";
            }
        }

        return " If that lasts, compare their singleton-name and role with the manager's.";
    }

    /// <summary>Why this side does not start the singleton; null if it runs there, or the reason is unknown.</summary>
    private static string? WaitOf(ClusterSide side, SingletonFrame singleton)
    {
        var role = singleton.Role;
        var managers = new Dictionary<string, ManagerView>();
        foreach (var node in side.Nodes)
        {
            if (Array.Find(node.Singletons, manager => manager.Path == singleton.Path && manager.Role == role) is { } manager)
            {
                managers[node.Node] = manager;
            }
        }

        if (managers.Count == 0)
        {
            var lack = $"{Listed(side.Names, "has", "have")} no manager that could start it. Only a node with its role can have one.";
            return singleton.Homes.Length == 0 ? lack : null;
        }

        if (managers.FirstOrDefault(manager => manager.Value is { State: "Oldest", Runs: false }).Key is { } home)
        {
            return $"Its actor has stopped on {home}, and a manager does not start it again. A backoff supervisor around it would.";
        }

        var next = singleton.Next;
        return managers.GetValueOrDefault(next ?? "") switch
        {
            { State: "AcquiringLease" } => $"{next} waits for its lease.",
            { WaitsFor: { } older } => $"{next} takes over when {older} has handed it over, or is removed.",
            { StartsInMillis: { } millis } =>
                $"{next} takes over {In(millis)} at the latest, after the removal margin, which gives a removed node time to stop.",
            not null => $"{next} is next in line.",
            _ when managers.Values.Any(manager => manager.Runs) => null,
            _ => side.OldestWith(role) switch
            {
                null => singleton.Homes.Length == 0 ? $"It needs a member{WithRole(role)} that is Up." : null,
                { IsReachable: false } oldest => $"It can move only after {oldest.Node}, the oldest member{WithRole(role)}, is removed.",
                var oldest when oldest.Status != "Up" || singleton.Homes.Length > 0 => null,
                { Node: var oldest } when side.Nodes.Exists(node => node.Node == oldest && node.Uid == side.Member(oldest)!.Uid)
                    && !managers.ContainsKey(oldest) =>
                    $"It belongs on {oldest}, the oldest member{WithRole(role)}, which has no manager for it.",
                var oldest => $"It belongs on {oldest.Node}, the oldest member{WithRole(role)}.",
            },
        };
    }

    /// <summary>A singleton is offered to the next oldest member only. If that one is leaving too, it never answers.</summary>
    private static string FailedHandOver(SingletonFrame singleton, List<ClusterSide> sides)
    {
        if (singleton.Offer is not var (home, heir) || sides.Exists(side => side.Member(heir)?.Status == "Up"))
        {
            return "";
        }

        return singleton.Homes.Contains(home)
            ? $" {home} offers it to {heir}, which is no longer Up itself, and keeps asking until its retries or its shutdown time out."
            : $" There was no hand-over, because {home} offered it to {heir}, which was on its way out too.";
    }
}
