using ActorLab.Algorithms.AtomicCommit;
using ActorLab.Core;
using ActorLab.Core.Entities;
using static ActorLab.Algorithms.Transactions.TxProperties;

namespace ActorLab.Algorithms.Transactions;

/// <summary>Stores that each leave out one mechanism.</summary>
public static class TxMutants
{
    public static Seq<Mutant> All { get; } =
    [
        Of<AllowsWriteSkew>("A serializable commit that could close a cycle is refused.", [Mutant.Isolation], "", given => TxScenario.With(given, ranges => new AllowsWriteSkew(ranges))),
        Of<SkipsCommitWait>(
            "A timestamp becomes visible only once it has certainly passed.", [ExternalConsistency, Mutant.Isolation], "level=5 case=4 nodes=2",
            given => TxScenario.With(given, ranges => new SkipsCommitWait(ranges))) with { Simulate = Busy("level=5") },
        OfRange("A version stays while a snapshot may need it.", [SnapshotReads, MoneyIsConserved], "level=3 case=5", nodes => new CollectsTooEarly(nodes)),
        OfRange(
            "A read waits for a transaction that prepared with an earlier timestamp.", [SnapshotReads, MoneyIsConserved], "level=3 case=3",
            nodes => new ReadsHalfATransaction(nodes)),
        OfRange("An uncommitted value is visible only to its writer.", [NoDirtyReads, SnapshotReads, MoneyIsConserved], "level=3 case=4", nodes => new ReadsUncommitted(nodes)),
        OfRange("Of two concurrent writers of a key, only the first commits.", [FirstCommitterWins, Mutant.Isolation], "level=3 case=2", nodes => new LastCommitterWins(nodes)),
        OfRange("A lock ends with its transaction.", [LocksAreReleased], "", nodes => new KeepsLocksAfterAbort(nodes)),
        Of<IgnoresEpochs>(
            "The journal refuses a write from an earlier epoch.", [FirstCommitterWins, SnapshotReads, MoneyIsConserved, Mutant.Isolation], "level=3 case=6 nodes=2 moves=1",
            given => WithJournal(TxScenario.With(given), new IgnoresEpochs())) with { Simulate = new("nodes=3 moves=2", FaultMixes.CutOff, time: 10, quiet: 7, users: 2) },
    ];

    private static SimulatorSetting Busy(string values) => new($"nodes=3 {values}", time: 3, quiet: 2, users: 2);

    private static Mutant OfRange<T>(string givesUp, Seq<string> breaks, string values, Func<Set<NodeId>, T> range)
        where T : KeyRange => Of<T>(givesUp, breaks, values, given => TxScenario.With(given, range: range));

    private static Mutant Of<T>(string givesUp, Seq<string> breaks, string values, Func<ScenarioArguments, Scenario> build) =>
        Mutant.Of<T>(TxScenario.Family, givesUp, breaks, build) with { Check = new(values), Simulate = Busy("") };

    private static Scenario WithJournal(Scenario right, EntityJournal<RangeDisk> journal) => right with
    {
        Placements = [.. right.Placements.Select(placed => placed.Address.Role == KeyRange.Kind.JournalRole ? placed with { Role = RoleBinding.Of(journal) } : placed)],
    };

    private sealed class AllowsWriteSkew(Map<string, KeySpan> ranges) : TxCoordinator(ranges)
    {
        protected override bool MayCloseCycle(Stamps stamps) => false;
    }

    private sealed class SkipsCommitWait(Map<string, KeySpan> ranges) : TxCoordinator(ranges)
    {
        protected override bool HasPassed(long timestamp, ClockInterval clock) => true;
    }

    private sealed class CollectsTooEarly(Set<NodeId> nodes) : KeyRange(nodes)
    {
        protected override Seq<KeyVersion> Needed(Seq<KeyVersion> versions, long horizon) => base.Needed(versions, long.MaxValue);
    }

    private sealed class ReadsHalfATransaction(Set<NodeId> nodes) : KeyRange(nodes)
    {
        protected override bool MustAwait(Work prepared, KeySpan keys, long snapshot) => false;
    }

    private sealed class ReadsUncommitted(Set<NodeId> nodes) : KeyRange(nodes)
    {
        protected override bool SeesUncommitted(TxLevel level) => true;
    }

    private sealed class LastCommitterWins(Set<NodeId> nodes) : KeyRange(nodes)
    {
        protected override bool LosesTo(KeyVersion newest, TxMessage.Request request) => false;
    }

    private sealed class KeepsLocksAfterAbort(Set<NodeId> nodes) : KeyRange(nodes)
    {
        protected override bool Releases(RangeDisk disk, TransactionId holder) => disk.Decided.FindOr(holder, Decision.Abort) == Decision.Commit;
    }

    private sealed class IgnoresEpochs : EntityJournal<RangeDisk>
    {
        protected override bool IsCurrent(long epoch, Owner owner) => true;
    }
}
