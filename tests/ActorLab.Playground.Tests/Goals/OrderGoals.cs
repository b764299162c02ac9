using ActorLab.Algorithms.Broadcast;
using ActorLab.Algorithms.ChandyLamport;
using ActorLab.Algorithms.CommitWait;
using ActorLab.Algorithms.Hybrid;
using ActorLab.Algorithms.Leases;
using ActorLab.Algorithms.Mutex;
using ActorLab.Playground;
using static ActorLab.Tests.Playground.Goals.GoalStatement;

namespace ActorLab.Tests.Playground.Goals;

/// <summary>The goals of the lessons on locks, clocks and the order of events.</summary>
internal static class OrderGoals
{
    public static Dictionary<string, GoalStatement[]> All => new()
    {
        ["locks"] =
        [
            Roles("A lost update", seen => Are(seen, "Done", "pc[t1]", "pc[t2]") && Are(seen, "1", "x")),
            Roles("With a lock", seen => Are(seen, "2", "x")),
            Roles("A home-made lock", seen => Are(seen, "cs", "pc[1]", "pc[2]")),
        ],
        ["dijkstra"] =
        [
            Roles("Raise a flag", seen => Are(seen, "wait", "pc[1]", "pc[2]"), seen => Are(seen, "true", "flag[1]", "flag[2]")),
            Roles("Take turns", seen => (seen.Variable("pc[1]"), seen.Variable("pc[2]"), seen.Variable("turn"))
                is ("wait", "ncs", "2") or ("ncs", "wait", "1")),
        ],
        ["linearizability"] =
        [
            Of<HistoryOrder>("Overlapping operations", order => NamesOf(order) is ["Eve", "Ann", "Bob"]),
            Of<HistoryOrder>("Two writes", order => NamesOf(order) is ["Tom", "Bob", "Ann", "Eve"]),
            Of<HistoryOrder>("A value that goes back", order => NamesOf(order) is ["Ann", "Bob"]),
        ],
        ["logical-clocks"] =
        [
            Roles("News takes time", AreBothInside, seen => !seen.Turns.TakeWhile(turn => !IsSecondRequest(seen, turn))
                .Any(turn => turn.Received is MutexMessage.Request)),
            Roles("Nobody gives way", AreBothInside, seen => NumberOf(seen, "n1") == 1 && NumberOf(seen, "n2") == 1),
            Roles("Jumping the queue", AreBothInside, seen => NumberOf(seen, "n1") == 1),
            Roles("Lamport's clock", seen =>
                Process(seen, "n1") is { Phase: Phase.Waiting, Requests: LamportDatabase { Unheard.IsEmpty: true } },
                seen => NumberOf(seen, "n1") == 3),
            Roles("What it relies on", AreBothInside, seen => seen.Since(then => Process(then, "n2").Phase == Phase.Inside
                && !then.Received<MutexMessage.Request>().Any(letter => letter.To == "n2")) is not null),
            Roles("Later, but lower", seen => seen.Sent<MutexMessage.Request>().Select(letter => letter.Message.SequenceNumber).ToList()
                is var numbers && !numbers.SequenceEqual(numbers.Order()), seen => NumberOf(seen, "n3") == 1),
            Roles("Five running nodes", seen => !seen.IsDown("n2") && Process(seen, "n2").Phase == Phase.Inside),
        ],
        ["permission-locks"] =
        [
            Roles("Without the tie-break", seen => !seen.UnderWay<object>().Any()
                && seen.All<MutexState>().TrueForAll(one => one.Disk.Phase == Phase.Waiting && !one.Disk.Requests.Defers().IsEmpty),
                seen => seen.All<MutexState>().TrueForAll(one => one.Disk.Requests.Number() == 1)),
        ],
        ["leases"] =
        [
            Roles("Check, then write", seen => WritesOf(seen) is [("n3", true), ("n2", true)]),
            Roles("Fencing", seen => WritesOf(seen) is [("n3", true), ("n2", false)],
                seen => seen.Since(then => WritesOf(then).Count == 2 && then.At<LockClientState>("n2").IsHolding) is not null),
        ],
        ["broadcasts"] =
        [
            Roles("FIFO", seen => DeliveredBy(seen, "n2") is ["a", "b"] && DeliveredBy(seen, "n3") is ["b", ..]),
        ],
        ["chandy-lamport"] =
        [
            Roles("Does it add up?", seen => IsComplete(seen) && Recorded(seen) < 4),
            Roles("Never stop?", seen => Recorded(seen) == 5),
            Roles("When to stop", seen => Recorded(seen) == 4 && seen.Received<BankMessage.Transfer>().Any(letter => letter.To == "n1")),
            Roles("Can the marker wait?", seen => IsComplete(seen) && Recorded(seen) > 4),
            Roles("What it relies on", seen => IsComplete(seen) && Recorded(seen) != 4),
            Roles("Money moves during the snapshot", seen => seen.At<AccountState>("n1").Disk.Collected.Values
                .Any(snapshot => snapshot.Parts.Count == 5 && snapshot.Parts.Values.Any(part => InChannels(part) > 0))),
        ],
        ["truetime"] =
        [
            Roles("Without the wait", IsStampedBackwards),
            Roles("Wrong clocks within the bound", seen => !IsStampedBackwards(seen)
                && seen.OneAfter(first => first.Node == "n1", (_, second) => second is { Node: "n2", IsOk: true })),
            Roles("A clock that breaks its bound", IsStampedBackwards),
        ],
        ["hybrid-clocks"] =
        [
            Roles("A message from the future", seen => seen.All<HybridState>().Exists(one => one.Disk.Clock.Logical > 0),
                seen => seen.At<HybridState>("n1").Disk.Clock.Logical > 0),
            Roles("A clock that is far off", seen => seen.Sent<HybridMessage.Refused>().Any(letter => letter.From == "n1")),
        ],
    };

    private static bool Are(RolesSeen seen, string value, params string[] variables) => variables.All(name => seen.Variable(name) == value);

    private static List<string> NamesOf(HistoryOrder order) => [.. order.Placed.Select(operation => operation.Who)];

    private static MutexDisk Process(RolesSeen seen, string node) => seen.At<MutexState>(node).Disk;

    private static bool AreBothInside(RolesSeen seen) => seen.All<MutexState>().Count(one => one.Disk.Phase == Phase.Inside) == 2;

    private static long? NumberOf(RolesSeen seen, string node) => ((LamportDatabase)Process(seen, node).Requests).Ours?.Time;

    private static bool IsSecondRequest(RolesSeen seen, Core.Happening turn) =>
        turn == seen.Turns.Last(one => one.Sent<MutexMessage.Request>() is not null);

    private static List<(string Writer, bool IsAccepted)> WritesOf(RolesSeen seen) =>
        [.. seen.At<FileState>("n1").Disk.Recent.Select(attempt => (attempt.Writer.Name, attempt.IsAccepted))];

    private static List<string> DeliveredBy(RolesSeen seen, string node) =>
        [.. seen.At<BroadcastState>(node).Disk.Recent.Select(BroadcastFigures.TextOf)];

    private static List<LocalSnapshot> Parts(RolesSeen seen) =>
        [.. seen.All<AccountState>().SelectMany(account => account.Disk.Parts.Values)];

    private static bool IsComplete(RolesSeen seen) => Parts(seen) is [{ Open.IsEmpty: true }, { Open.IsEmpty: true }];

    private static long InChannels(LocalSnapshot part) => part.Channels.Values.Sum(amounts => amounts.Sum());

    private static long Recorded(RolesSeen seen) => Parts(seen).Sum(part => part.State + InChannels(part));

    private static bool IsStampedBackwards(RolesSeen seen) => seen.OneAfter(
        first => first.Reply is Committed, (first, second) => (second.Reply as Committed)?.Timestamp < ((Committed)first.Reply!).Timestamp);
}
