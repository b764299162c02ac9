using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>A step of a transaction, linked to the transaction's other steps on the same key. A write also stands for its version.</summary>
internal sealed class KeyAccess
{
    private readonly TxnHistory _history;

    public KeyAccess(TxnHistory history, StepPlace place, KeyAccess? previous)
    {
        (_history, Place, Step, Previous) = (history, place, history.Peek(place), previous);
        First = previous?.First ?? this;
        Number = previous is null ? 0 : previous.Number + 1;
        PreviousWrite = previous is { IsRead: true } ? previous.PreviousWrite : previous;
        if (!IsRead)
        {
            First.FinalWrite = this;
        }
    }

    public StepPlace Place { get; }

    public int Txn => Place.Txn;

    public TxnStep Step { get; }

    /// <summary>How many steps of the transaction touched the key before.</summary>
    public int Number { get; }

    public KeyAccess First { get; }

    public KeyAccess? Previous { get; }

    public KeyAccess? PreviousWrite { get; }

    /// <summary>The transaction's last write to the key, the only one that others may see.</summary>
    public KeyAccess? FinalWrite
    {
        get => First == this ? field : First.FinalWrite;
        private set;
    }

    /// <summary>For a read, the write of the value or last element; null if there is none.</summary>
    public KeyAccess? Source { get; set; }

    /// <summary>For a write, the reads of its version by other transactions; null for none.</summary>
    public List<KeyAccess>? Readers { get; set; }

    public bool IsRead => Step.Kind == TxnStepKind.Read;

    public Arc Before(KeyAccess later, DependencyKind kind) => Place.Before(later.Place, kind);

    /// <param name="positions">The elements of a list read that matter.</param>
    public Citation Cite(params ReadOnlySpan<int> positions) => _history.Cite(Place, Seq.Of(positions));

    public override string ToString() => $"{Anomaly.NameOf(Txn)} {Step}";
}
