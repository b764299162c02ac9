using ActorLab.Core;

namespace ActorLab.Algorithms.ChandyLamport;

/// <summary>The bank on the live page: balances, and the snapshots that are being recorded or were collected.</summary>
internal static class SnapshotLive
{
    private const int Shown = 2;

    public static LiveForm Form { get; } = new()
    {
        Legend = "Each node's last snapshot: money in accounts + money in channels. Dashed ones still wait for markers there.",
        Rows = state => state is AccountState account ? [SnapshotsOf(account)] : [],
        Caption = state => state is AccountState account && account.Disk.Parts.Values.Any(part => !part.IsComplete) ? "recording" : null,
        Describe = value => value switch
        {
            BankCommand.Take => "take",
            BankCommand.Send(var to, var amount) => $"send {to} {amount}",
            GlobalSnapshot snapshot => $"{snapshot.Id}: total {snapshot.Total}",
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

    private static string Totals(IWorld world)
    {
        var complete = new SnapshotProperties(world.Addresses.Select(address => address.Node).ToSet(), 0, Spends: false).Complete(world);
        return "not every snapshot had the bank's total: " + string.Join(
            "; ", complete.DistinctBy(one => one.Total).Select(one => $"{one.Id} had {one.InAccounts} in accounts and {one.InFlight} in channels"));
    }
}
