using ActorLab.Core;
using ActorLab.Core.Entities;

namespace ActorLab.Algorithms.Transactions;

/// <summary>What the store promises. Each claim applies to the transactions whose level makes it.</summary>
public static class TxProperties
{
    public const string NoDirtyReads = "No Dirty Reads";
    public const string MoneyIsConserved = "Money Is Conserved";
    public const string SnapshotReads = "Snapshot Reads";
    public const string FirstCommitterWins = "First Committer Wins";
    public const string ExternalConsistency = "External Consistency";
    public const string LocksAreReleased = "Locks Are Released";
    public const string EveryTransactionEnds = "Every Transaction Ends";

    /// <summary>The judge needs every value of a key to be unique, so it looks only at keys with this ending.</summary>
    public const string JudgedSuffix = ".judged";

    public static Observer<TxLedger> Ledger { get; } = new("ledger", new TxLedger(), (ledger, turn) => ledger.After(turn));

    public static Seq<Property> All { get; } =
    [
        Unbroken(NoDirtyReads, "From read committed up, nobody reads another transaction's uncommitted value."),
        Unbroken(MoneyIsConserved, "From snapshot isolation up, every audit finds that the accounts add up to 0."),
        Unbroken(SnapshotReads, "From read committed up, a read sees exactly the commits up to its timestamp, and its own writes."),
        Unbroken(FirstCommitterWins, "From snapshot isolation up, two concurrent transactions never both write the same key."),
        Unbroken(ExternalConsistency, "A strict-serializable transaction sees every one that finished before it began."),
        new Property.Always(
            LocksAreReleased, "A range holds no lock for a transaction that it knows to have ended.",
            world => Ranges(world).All(range => !range.Disk.Locks.Values.Any(held => range.Disk.HasEnded(held.Holder)))),
    ];

    public static Property Commits { get; } =
        new Property.Sometimes("A Write Commits", "Some transaction has committed a write.", world => !world.Observed(Ledger).Commits.IsEmpty);

    public static Property Waits { get; } =
        new Property.Sometimes("A Request Waits", "One transaction waits for another.", world => Ranges(world).Any(range => !range.Waiting.IsEmpty));

    public static Property Progress { get; } = new Property.Temporal(
        EveryTransactionEnds, "Once faults and load have ended, no session, lock or vote is left.",
        Formula.AlwaysEventually(new Formula.Now("all is quiet", world => world.Running<TxState>().All(node => node.State.Sessions.IsEmpty)
            && Ranges(world).All(range => range is { Waiting.IsEmpty: true, Disk: { Locks.IsEmpty: true, Prepared.IsEmpty: true } }))));

    public static HistoryGuarantee GuaranteeOf(TxLevel level) =>
        new HistoryGuarantee.Isolated(IsolationLevel.All.Single(known => known.Name == level.Name())) { TxnOf = TxnOf };

    private static Txn? TxnOf(HistoryOperation operation)
    {
        if (operation.Command is not TxCommand.Run { Statements: var statements } || !statements.All(IsJudged))
        {
            return null;
        }

        var (rows, next) = ((operation.Reply as TxReply)?.Rows, 0);
        return new Txn([.. statements.Select(statement => statement is Statement.Write(var key, var value)
            ? TxnStep.Write(key, value!)
            : TxnStep.Read(((Statement.Read)statement).Keys.From, rows?[next++].Value))]);
    }

    private static bool IsJudged(Statement statement) => statement switch
    {
        Statement.Read { Keys: { IsOneKey: true, From: var key } } => key.EndsWith(JudgedSuffix, StringComparison.Ordinal),
        Statement.Write(var key, not null) => key.EndsWith(JudgedSuffix, StringComparison.Ordinal),
        _ => false,
    };

    private static Property.Always Unbroken(string name, string claim) => new(name, claim, world => !world.Observed(Ledger).Breaches.ContainsKey(name));

    private static IEnumerable<RangeState> Ranges(IWorld world) => world.Running<RegionState<RangeState, RangeDisk, TxMessage>>()
        .SelectMany(region => region.State.Slots.Values).Select(slot => slot.Resident?.State).OfType<RangeState>();
}
