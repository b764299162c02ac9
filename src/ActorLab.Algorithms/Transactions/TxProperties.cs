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

    /// <summary>The judge of histories needs unique values, so the checker and the simulator write those to keys with this ending.</summary>
    public const string JudgedSuffix = ".judged";

    public static Observer<TxLedger> Ledger { get; } = new("ledger", new TxLedger(), (ledger, turn) => ledger.After(turn))
    {
        Forget = (ledger, world) => ((TxLedger)ledger).Forget(world),
    };

    internal static Observer<TxGraph> Graph { get; } = new("dependencies", new TxGraph(), (graph, turn) => graph.After(turn));

    private static readonly Coverage Audits = new("audit", world => world.Observed(Ledger).Audits);
    private static readonly Coverage Reads =
        Coverage.Turns("snapshot read", turn => turn.Before is TxState before && TxLedger.ReadIn(turn, before) is not null);

    public static Seq<Property> All { get; } =
    [
        Unbroken(NoDirtyReads, "From read committed up, nobody reads another transaction's uncommitted value.", Reads),
        Unbroken(MoneyIsConserved, "From snapshot isolation up, every audit finds that the accounts add up to 0.", Audits),
        Unbroken(SnapshotReads, "From read committed up, a read sees exactly the commits up to its timestamp, and its own writes.", Reads),
        Unbroken(FirstCommitterWins, "From snapshot isolation up, two concurrent transactions never both write the same key.",
            CommitsAt(TxLevel.SnapshotIsolation)),
        Unbroken(ExternalConsistency, "A strict-serializable transaction sees every one that finished before it began.",
            CommitsAt(TxLevel.StrictSerializable)) with
        {
            Assumes = [.. Premise.CrashFaults, Premise.BoundedClocks],
        },
        new Property.Always(
            LocksAreReleased, "A range holds no lock for a transaction that it knows to have ended.",
            world => Ranges(world).All(range => !range.Disk.Locks.Values.Any(held => range.Disk.HasEnded(held.Holder))))
        {
            Covers = Coverage.When("lock", world => Ranges(world).Any(range => !range.Disk.Locks.IsEmpty)),
            Assumes = Premise.CrashFaults,
        },
    ];

    public static Property Commits { get; } =
        new Property.Sometimes("A Write Commits", "Some transaction has committed a write.", world => !world.Observed(Ledger).Commits.IsEmpty);

    public static Property Waits { get; } =
        new Property.Sometimes("A Request Waits", "One transaction waits for another.", world => Ranges(world).Any(range => !range.Waiting.IsEmpty));

    public static Property Progress { get; } = new Property.Temporal(
        EveryTransactionEnds, "Once faults and load have ended, no session, lock or vote is left.",
        Formula.AlwaysEventually(new Formula.Now("all is quiet", world => world.Running<TxState>().All(node => node.State.Sessions.IsEmpty)
            && Ranges(world).All(range => range is { Waiting.IsEmpty: true, Disk: { Locks.IsEmpty: true, Prepared.IsEmpty: true } }))))
    {
        Covers = Coverage.Waiting,
        Assumes = Premise.CrashFaults,
    };

    public static HistoryGuarantee GuaranteeOf(TxLevel level) =>
        new HistoryGuarantee.Isolated(IsolationLevel.All.Single(known => known.Name == level.Name())) { TxnOf = TxnOf };

    /// <summary>The invariants that say something about transactions of this level.</summary>
    internal static IEnumerable<Property> PromisedAt(TxLevel level) => All.Where(property => level >= property.Name switch
    {
        NoDirtyReads or SnapshotReads => TxLevel.ReadCommitted,
        MoneyIsConserved or FirstCommitterWins => TxLevel.SnapshotIsolation,
        ExternalConsistency => TxLevel.StrictSerializable,
        _ => TxLevel.None,
    });

    /// <summary>For a cluster, whose users send any statements at any level. Each verdict says how many transactions it rests on.</summary>
    internal static Scenario JudgingAll(Scenario scenario) => scenario with
    {
        Observers = scenario.Observers.Add(Graph),
        Properties =
        [
            .. scenario.Properties,
            new Property.Always(Mutant.Isolation, "The transactions satisfy serializable.", world => world.Observed(Graph).Cycle is null)
            {
                Assumes = Premise.CrashFaults,
                Covers = new("committed transaction", world => world.Observed(Graph).CommitsFrom(TxLevel.ReadCommitted) - world.Observed(Graph).TooOld)
                {
                    LeftOut = world => LeftOutOf(world.Observed(Graph)),
                },
            },
        ],
    };

    /// <summary>For <see cref="LiveForm.Explain"/>.</summary>
    internal static string? Explain(string property, IWorld world) => (property, world.Observed(Ledger).Breaches.Find(property)) switch
    {
        (Mutant.Isolation, _) => world.Observed(Graph).Cycle,
        (ExternalConsistency, { } evidence) => $"{evidence}. That is to be expected if a clock is off beyond the bound",
        var (_, evidence) => evidence,
    };

    private static Coverage CommitsAt(TxLevel level) => Coverage.Turns(
        "such transaction",
        turn => turn is { Before: TxState before, After: TxState after }
            && after.Disk.Stamps.Keys.Any(id => !before.Disk.Stamps.ContainsKey(id) && before.Sessions[id].Level >= level));

    private static string? LeftOutOf(TxGraph graph)
    {
        (long Count, string Why)[] parts =
        [
            (graph.CommitsFrom(TxLevel.None) - graph.CommitsFrom(TxLevel.ReadCommitted), "below read-committed, whose reads have no timestamp"),
            (graph.TooOld, $"whose reads go back more than {Counted.Of(TxGraph.MaxRecent, "commit")}"),
        ];
        var texts = parts.Where(part => part.Count > 0).Select(part => $"{Counted.Of(part.Count, "transaction")} {part.Why}").ToList();
        return texts.Count == 0 ? null : $"Not checked: {string.Join("; ", texts)}.";
    }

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

    private static Property.Always Unbroken(string name, string claim, Coverage coverage) =>
        new(name, claim, world => !world.Observed(Ledger).Breaches.ContainsKey(name))
        {
            Covers = coverage,
            Assumes = Premise.CrashFaults,
        };

    private static IEnumerable<RangeState> Ranges(IWorld world) => world.Running<RegionState<RangeState, RangeDisk, TxMessage>>()
        .SelectMany(region => region.State.Slots.Values).Select(slot => slot.Resident?.State).OfType<RangeState>();
}
