using ActorLab.Core;

namespace ActorLab.Algorithms.Transactions;

/// <summary>Each level adds one mechanism to the one before.</summary>
public enum TxLevel
{
    /// <summary>Every write takes effect at once, and an abort undoes nothing.</summary>
    None,

    /// <summary>Writes lock their keys and commit together. Reads see uncommitted values.</summary>
    ReadUncommitted,

    /// <summary>Each statement reads a new snapshot.</summary>
    ReadCommitted,

    /// <summary>One snapshot for the whole transaction. Of two concurrent writers of a key, only the first commits.</summary>
    SnapshotIsolation,

    /// <summary>A commit that might close a dependency cycle is refused.</summary>
    Serializable,

    /// <summary>A commit waits until its timestamp has passed on every clock.</summary>
    StrictSerializable,
}

public static class TxLevels
{
    public static Seq<string> Names { get; } = ["none", "read-uncommitted", "read-committed", "snapshot-isolation", "serializable", "strict-serializable"];

    public static string Name(this TxLevel level) => Names[(int)level];

    /// <exception cref="FormatException">There is no such level.</exception>
    public static TxLevel Parse(string name) => Names.Span.IndexOf(name) is var index and >= 0
        ? (TxLevel)index
        : throw new FormatException($"There is no level \"{SafeText.Shorten(name, 40)}\": choose one of {string.Join(", ", Names)}.");
}
