using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>A step of a transaction, linked to the transaction's other steps on the same key. A write also stands for its version.</summary>
internal sealed class KeyAccess
{
    public KeyAccess(int txn, TxnStep step, KeyAccess? previous)
    {
        (Txn, Step, Previous) = (txn, step, previous);
        First = previous?.First ?? this;
        Number = previous is null ? 0 : previous.Number + 1;
        PreviousWrite = previous is { IsRead: true } ? previous.PreviousWrite : previous;
        if (!IsRead)
        {
            First.FinalWrite = this;
        }
    }

    public int Txn { get; }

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

    public Dependency Before(KeyAccess later, DependencyKind kind) => new(Txn, later.Txn, kind, Step, later.Step);

    /// <param name="positions">The elements of a list read that matter.</param>
    public Citation Cite(params ReadOnlySpan<int> positions) => new(Txn, Step, Seq.Of(positions));

    public override string ToString() => $"{Anomaly.NameOf(Txn)} {Step}";
}

/// <summary>Versions of one key that follow each other directly, because each writer read the version before its own.</summary>
internal sealed record VersionRun(KeyAccess First, KeyAccess Last)
{
    /// <summary>The dependencies that arise if this run comes before another.</summary>
    public IEnumerable<Dependency> Before(VersionRun later)
    {
        yield return Last.Before(later.First, DependencyKind.WriteWrite);
        foreach (var read in Last.Readers ?? Enumerable.Empty<KeyAccess>())
        {
            yield return read.Before(later.First, DependencyKind.ReadWrite);
        }
    }
}
