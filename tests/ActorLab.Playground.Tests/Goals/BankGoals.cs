using ActorLab.Agent;
using ActorLab.Core;
using static ActorLab.Tests.Playground.Goals.GoalStatement;

namespace ActorLab.Tests.Playground.Goals;

/// <summary>The goals of the lessons on Akka.Cluster.</summary>
internal static class BankGoals
{
    private const string Ticket = "add tickets-0 1";

    public static Dictionary<string, GoalStatement[]> All => new()
    {
        ["akka-actors"] =
        [
            OnAkka("Actors", seen => seen.Values("display").Any(display => display.Text != "shows 0")),
            OnAkka("The mailbox", seen => seen.Values("mailbox").Any(mailbox => mailbox is { Node: "n2", Text: "3 messages" })),
            OnAkka("An exception", seen => seen.Values("display").Any(display => display is { Node: "n2", Text: "shows 0" }),
                seen => seen.Count("display", HopEvent.Restarted) > 0),
            OnAkka("A lost message", seen => IsUnanswered(seen, Ticket), seen => seen.Steps(HopEvent.GaveUp, "TakeTickets").Any()),
        ],
        ["akka-distributed-data"] =
        [
            OnAkka("During a partition", seen => seen.Requests.Count(request => request is { Command: "visit", Answer: "2" }) == 2),
            OnAkka("Cut off again", seen => seen.Requests.SkipWhile(request => request is not { Command: Ticket, Answer: "2" })
                .Any(request => request is { Command: "display", Node: "n3", Answer: "1" })),
            OnAkka("All nodes restart", seen => seen.Requests.Exists(request => request is { Command: "visits", Node: "n2", Answer: "0" })),
        ],
        ["akka-failure-detector"] =
        [
            OnAkka("Heartbeats", seen => !seen.IsDown("n3") && seen.Member("n3", seenBy: "n1") is { IsReachable: false },
                seen => Heartbeat(seen, "n1")?.Phi > 8),
            OnAkka("Taking it back", seen => IsOneCluster(seen, 3) && !seen.HasRestarted("n3")),
            OnAkka("Hearsay", seen => seen.Member("n3", seenBy: "n2") is { IsReachable: false } && Heartbeat(seen, "n2")?.Phi < 1),
            OnAkka("A patient cluster", seen => seen.IsDown("n3") && Heartbeat(seen, "n1") is { SilentMillis: >= 9_950, Phi: < 0.05 }),
        ],
        ["akka-gossip"] =
        [
            OnAkka("A member falls silent", seen => seen.Running.Any(node => node.Gossip.Blockers.Any(blocker => blocker.IsUnreachable))),
            OnAkka("Down", seen => seen.Member("n3", seenBy: "n1") is { Status: "Up" }),
            OnAkka("Who leads in a partition?", seen => seen.View("n1")?.Gossip.Leader == "n1" && seen.View("n3")?.Gossip.Leader == "n3",
                seen => seen.Running.All(node => node.Gossip.HasConverged == false)),
        ],
        ["akka-joining"] =
        [
            OnAkka("Nobody answers", seen => IsOneCluster(seen, 3)),
            OnAkka("Somebody must begin", HasTwoClusters, seen => seen.HasRestarted("n1")),
            OnAkka("One cluster again", seen => IsOneCluster(seen, 3), seen => seen.HasRestarted("n1")),
            OnAkka("A single seed node", seen => HasTwoClusters(seen) && !seen.Had<FaultAction.Cut>()),
            OnAkka("Several seed nodes", seen => seen.HasRestarted("n1") && IsOneCluster(seen, 3)),
        ],
        ["akka-persistence"] =
        [
            OnAkka("Events", seen => BalanceOfAnn(seen) == "balance 15"),
            OnAkka("Recovery", seen => seen.Since(then => then.Count("ann", HopEvent.Started) > 0) is not null
                && seen.Requests.LastOrDefault() is { Command: "read ann", Answer: "15" }),
            OnAkka("Only as safe as the journal", seen => seen.Requests.Exists(request => request is { Command: "read ann", Answer: "0" })),
            OnAkka("The database fails", seen => seen.Count("ann", HopEvent.Stopped) > 0),
            OnAkka("The database is slow", seen => seen.Steps(HopEvent.Late, "Balance").Any()),
        ],
        ["akka-rolling-update"] =
        [
            OnAkka("First attempt: kill it", seen => seen.IsDown("n1") && IsUnanswered(seen, Ticket), seen => seen.Machines is []),
            OnAkka("Finish the update", seen => IsOneCluster(seen, 3) && WithVersion(seen, "2.0.0") == 3),
            OnAkka("Third attempt: the oldest last", seen => WithVersion(seen, "3.0.0") == 2
                && seen.Since(then => then.Machines is not ["n1"]) is null),
        ],
        ["akka-sharding"] =
        [
            OnAkka("Entities", seen => BalanceOfAnn(seen) == "balance 20"),
            OnAkka("Spreading out", seen => seen.Values("account").DistinctBy(account => account.Node).Count() == 3),
            OnAkka("A node joins", seen => seen.View("n3")?.Regions.Any(region => region.ShardCount > 0) == true),
            OnAkka("The coordinator dies", seen => seen.Running.Any(node => node.Regions.Any(region => region.Buffered > 0))),
        ],
        ["akka-singletons"] =
        [
            OnAkka("The proxy", seen =>
                seen.Requests.Exists(request => request is { Outcome: Outcome.Ok } && !seen.Machines.Contains(request.Node))),
            OnAkka("A hand-over", seen => seen.Machines is [not "n1"], seen => seen.Count("machine", HopEvent.Stopped) > 0),
            OnAkka("No hand-over", seen => IsUnanswered(seen, Ticket), seen => seen.Machines is []),
            OnAkka("A long pause", seen => seen.Machines.Length > 1,
                seen => seen.Now.Akka.Nodes.Any(node => node.Life == NodeState.Paused)),
        ],
        ["akka-split-brain"] =
        [
            OnAkka("A time-out", seen => seen.Machines.Length > 1),
            OnAkka("A resolver", seen =>
                seen.Had<FaultAction.Cut>() && IsOneCluster(seen, 2) && seen.Now.Akka.Nodes.Any(node => seen.IsDown(node.Name))),
            OnAkka("The majority dies", seen => seen.IsDown("n1") && !WasKilled(seen, "n1")),
            OnAkka("A cluster of two", seen => seen.IsDown("n1")
                && (seen.View("n2")?.Resolver?.Case?.Downs.Contains("n2") ?? (seen.IsDown("n2") && !WasKilled(seen, "n2")))),
            OnAkka("Only one role counts", seen => seen.IsDown("n1") && seen.IsDown("n2") && IsOneCluster(seen, 1)),
            OnAkka("Ask somebody outside", seen =>
                WasKilled(seen, "n2") && WasKilled(seen, "n3") && seen.View("n1") is { Gossip.Members: [_] }),
        ],
    };

    private static bool IsUnanswered(AkkaSeen seen, string command) =>
        seen.Requests.Exists(request => request.Command == command && request.Outcome == Outcome.Unknown);

    /// <summary>What a node's failure detector knows of n3.</summary>
    private static HeartbeatView? Heartbeat(AkkaSeen seen, string node) =>
        seen.View(node)?.Heartbeats.FirstOrDefault(beat => beat.Peer == "n3");

    /// <summary>Whether so many nodes run, and each lists exactly these as Up and reachable.</summary>
    private static bool IsOneCluster(AkkaSeen seen, int size) => seen.Running.Count() == size && seen.Running.All(node =>
        node.Gossip.Members.Length == size && node.Gossip.Members.All(member =>
            member is { Status: "Up", IsReachable: true } && seen.View(member.Node)?.Uid == member.Uid));

    private static bool HasTwoClusters(AkkaSeen seen)
    {
        var lists = seen.Running.Select(node => node.Gossip.Members.Select(member => member.Uid).ToHashSet()).Where(list => list.Count > 0);
        return lists.Any(one => lists.Any(other => !one.Overlaps(other)));
    }

    private static string? BalanceOfAnn(AkkaSeen seen) =>
        seen.Values("account").FirstOrDefault(account => account.Name.StartsWith("ann,", StringComparison.Ordinal))?.Text;

    private static int WithVersion(AkkaSeen seen, string version) => seen.View("n1")?.Gossip.Members
        .Count(member => member is { Status: "Up", IsReachable: true } && member.Version == version) ?? 0;

    private static bool WasKilled(AkkaSeen seen, string node) =>
        seen.Now.Recorded.Skip(seen.Start.Recorded.Count).Any(fault => fault.Action is FaultAction.Crash crash && crash.Node.Name == node);
}
