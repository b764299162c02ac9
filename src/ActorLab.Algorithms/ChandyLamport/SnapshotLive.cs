using ActorLab.Core;

namespace ActorLab.Algorithms.ChandyLamport;

/// <summary>The bank on the live page: balances, and the snapshots that are being recorded or were collected.</summary>
internal static class SnapshotLive
{
    private const int Shown = 2;

    public static LiveForm Form { get; } = new()
    {
        Legend = "Each node's last snapshot: money in accounts + money in channels. Dashed ones still wait for markers there.",
        Rows = state => state is AccountState account ? [SnapshotsOf(account), .. CaughtIn(account)] : [],
        Caption = state => state is AccountState account && account.Disk.Parts.Values.Any(part => !part.IsComplete) ? "recording" : null,
        Collects = (state, lab) => (state as AccountState)?.Disk.Parts.Values.LastOrDefault(part => !part.IsComplete) is { } part
            ? new("markers", Math.Max(0, lab.Nodes.Count - 1 - part.Open.Count), lab.Nodes.Count - 1)
            : null,

        // On loopback money is in a channel for a fraction of a millisecond, and no snapshot would catch any.
        Load = (n, nodes) => n % 31 == 10 ? "take" : $"send {nodes[(int)((n + 1 + (n / nodes.Count % Math.Max(1, nodes.Count - 1))) % nodes.Count)]} {1 + (n % 9)}",
        Rate = 15,
        LoadDelay = TimeSpan.FromMilliseconds(250),
        Why = SnapshotWhy.Of,
        Describe = value => value switch
        {
            BankCommand.Take => "take",
            BankCommand.Send(var to, var amount) => $"send {to} {amount}",
            AccountStatement statement => $"a balance of {statement.Balance}, and {Counted.Of(statement.Snapshots.Count, "snapshot")}",
            GlobalSnapshot snapshot => $"{snapshot.Id}: total {snapshot.Total}, {snapshot.InFlight} of it in channels",
            _ => null,
        },
        JudgesFrom = _ => true, // the properties read the present states only
        Explain = (property, world) => property == SnapshotProperties.RecordedTotal ? Totals(world) : null,
        Mutants =
        [
            new(SnapshotMutants.All.Single(mutant => mutant.Name == "drops-channel-state"),
                nodes => $"nodes={nodes} money=1000 lossy=1", new LinkRule.Delay { By = TimeSpan.FromMilliseconds(200) }),
        ],
    };

    private static StateRow SnapshotsOf(AccountState account) => new(
        "snapshots",
        [
            .. account.Disk.Collected.Values.TakeLast(1).Select(one => new StateCell(
                $"{one.Id}: {one.InAccounts} + {one.InFlight} from {Counted.Of(one.Parts.Count, "node")}", Group: 1)),
            .. account.Disk.Parts.Where(part => !part.Value.IsComplete).TakeLast(Shown).Select(part => new StateCell(
                $"{part.Key}", Group: 1, IsPending: true, $"recorded {part.Value.State}; waits for {string.Join(", ", part.Value.Open)}")),
        ])
    {
        Note = $"balance {account.Disk.Balance}",
    };

    private static Seq<StateRow> CaughtIn(AccountState account) => account.Disk.Collected.Values.LastOrDefault() is not { } last ? [] :
    [
        new("caught in channels",
        [
            .. from part in last.Parts
               from channel in part.Value.Channels
               select new StateCell($"{channel.Key}→{part.Key} {channel.Value.Sum()}", Group: 0),
        ]),
    ];

    private static string Totals(IWorld world)
    {
        var complete = new SnapshotProperties(world.Addresses.Select(address => address.Node).ToSet(), 0, Spends: false).Complete(world);
        return "not every snapshot had the bank's total: " + string.Join(
            "; ", complete.DistinctBy(one => one.Total).Select(one => $"{one.Id} had {one.InAccounts} in accounts and {one.InFlight} in channels"));
    }
}
