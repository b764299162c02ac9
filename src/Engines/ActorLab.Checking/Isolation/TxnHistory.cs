using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>A history of transactions as the judge reads it: from a <see cref="History"/>, or from <see cref="PackedTxns"/>.</summary>
public abstract class TxnHistory
{
    public abstract int Count { get; }

    /// <summary>For explanations, which tell steps apart by identity: it is the same object each time.</summary>
    public abstract HistoryOperation this[int txn] { get; }

    public static TxnHistory Of(History history) => new Whole(history.Operations);

    public abstract Outcome OutcomeOf(int txn);

    public abstract Address ClientOf(int txn);

    public abstract long InvokedAt(int txn);

    public abstract long? CompletedAt(int txn);

    /// <summary>The number of its <see cref="StepsOf">steps</see>.</summary>
    /// <exception cref="UnjudgeableHistory">It is not a transaction.</exception>
    public abstract int LengthOf(int txn);

    /// <summary>A step for those who go through all of them. It may be a copy.</summary>
    public abstract TxnStep Peek(StepPlace place);

    /// <summary>The steps of all transactions, as <see cref="Peek"/> gives them, without the reads that were not answered.</summary>
    public IEnumerable<(StepPlace Place, TxnStep Step)> PeekAll()
    {
        for (var txn = 0; txn < Count; txn++)
        {
            for (var i = 0; i < LengthOf(txn); i++)
            {
                if (Peek(new StepPlace(txn, i)) is var step && (step.Kind != TxnStepKind.Read || OutcomeOf(txn) == Outcome.Ok))
                {
                    yield return (new StepPlace(txn, i), step);
                }
            }
        }
    }

    /// <summary>Those of the reply, or of the command if there is no reply. They are the same objects each time.</summary>
    /// <exception cref="UnjudgeableHistory">It is not a transaction.</exception>
    public Seq<TxnStep> StepsOf(int txn)
    {
        var operation = this[txn];
        var isAnswered = operation.Outcome == Outcome.Ok;
        return (isAnswered ? operation.Reply : operation.Command) is Txn known ? known.Steps : throw NoTxn(txn, isAnswered);
    }

    public Citation Cite(StepPlace place, Seq<int> positions = default) => new(place.Txn, StepsOf(place.Txn)[place.Index], positions);

    private static UnjudgeableHistory NoTxn(int txn, bool isAnswered) =>
        new(txn, $"The {(isAnswered ? "reply" : "command")} of {Anomaly.NameOf(txn)} is not a {nameof(Txn)}.");

    private sealed class Whole(Seq<HistoryOperation> operations) : TxnHistory
    {
        public override int Count => operations.Count;

        public override HistoryOperation this[int txn] => operations[txn];

        public override Outcome OutcomeOf(int txn) => operations[txn].Outcome;

        public override Address ClientOf(int txn) => operations[txn].Client;

        public override long InvokedAt(int txn) => operations[txn].InvokedAt;

        public override long? CompletedAt(int txn) => operations[txn].CompletedAt;

        public override int LengthOf(int txn) => StepsOf(txn).Count;

        public override TxnStep Peek(StepPlace place) => StepsOf(place.Txn)[place.Index];
    }
}
