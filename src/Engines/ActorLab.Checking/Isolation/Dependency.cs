using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>Why one transaction comes before another (Adya 1999).</summary>
public enum DependencyKind : byte
{
    /// <summary>The second wrote a later version than the first.</summary>
    WriteWrite,

    /// <summary>The second read what the first wrote.</summary>
    WriteRead,

    /// <summary>An anti-dependency: the second wrote a later version than the first read.</summary>
    ReadWrite,

    Session,

    RealTime,
}

/// <summary>An edge of the dependency graph.</summary>
/// <param name="From">The earlier transaction, as an index into the history.</param>
/// <param name="To">The later transaction, as an index into the history.</param>
/// <param name="Kind">Why the first must precede the second.</param>
/// <param name="Earlier">The step of the earlier transaction; null for session and real-time order.</param>
/// <param name="Later">The step of the later one.</param>
public readonly record struct Dependency(int From, int To, DependencyKind Kind, TxnStep? Earlier = null, TxnStep? Later = null)
{
    /// <summary>
    /// Whether the order was inferred by the search, because the opposite order also leads to a cycle, rather than shown by a read.
    /// </summary>
    public bool IsInferred { get; init; }

    /// <summary>The read that proves the order of the two versions; null if the steps show it themselves, or no read does.</summary>
    public Citation? Witness { get; init; }

    /// <summary>The usual abbreviation of the kind.</summary>
    public string Label => Kind switch
    {
        DependencyKind.WriteWrite => "ww",
        DependencyKind.WriteRead => "wr",
        DependencyKind.ReadWrite => "rw",
        DependencyKind.Session => "process",
        _ => "realtime",
    };

    public override string ToString()
    {
        var (from, to) = (Anomaly.NameOf(From), Anomaly.NameOf(To));
        return Kind switch
        {
            DependencyKind.Session => $"{from} finished before the same process began {to}",
            DependencyKind.RealTime => $"{from} finished before {to} began",
            _ => $"{from} {Earlier} before {to} {Later}{Proof}",
        };
    }

    private string Proof => Witness switch
    {
        null => IsInferred ? " (the opposite order also leads to a cycle)" : "",
        _ when Kind == DependencyKind.ReadWrite => $", because {Witness} too",
        { Positions.Count: 1 } => $", because {Witness}, which lacks {TxnStep.Short(Later!.Value)}",
        _ => $", because {Witness}",
    };
}
