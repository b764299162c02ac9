using ActorLab.Algorithms.AtomicCommit;
using ActorLab.Core;

namespace ActorLab.Algorithms.Transactions;

/// <param name="Log">Two-phase commit's own log.</param>
/// <param name="Stamps">The timestamps of the commits in it.</param>
public sealed partial record TxDisk(CoordinatorDisk Log, Map<TransactionId, Stamps> Stamps)
{
    /// <summary>No answer of this node rests on a higher timestamp. It begins here after a restart, whatever its clock says.</summary>
    internal long Ceiling { get; init; }
}

/// <summary>What a coordinator knows. A crash aborts its open sessions.</summary>
/// <param name="Disk">The part that survives a crash.</param>
public sealed record TxState(TxDisk Disk) : IOnDisk<TxDisk>
{
    /// <summary>In microseconds. The ceiling rises in steps, so that it costs few writes; a step is shorter than a restart.</summary>
    private const long CeilingStep = 100_000;

    /// <summary>How many transactions have begun since the boot.</summary>
    public int Begun { get; init; }

    /// <summary>The highest timestamp seen, so that snapshots do not go back when the clock does.</summary>
    public long Latest { get; init; }

    public Map<TransactionId, Session> Sessions { get; init; }

    public Map<TransactionId, Voting> Votings { get; init; }

    /// <summary>How the last few named sessions ended.</summary>
    public Seq<(string Name, string How)> Ended { get; init; }

    /// <summary>The transactions of those sessions. A range knows a writer only by its id.</summary>
    internal Seq<(TransactionId Id, string Name)> EndedIds { get; init; }

    public Session? Named(string name) => Sessions.Values.FirstOrDefault(session => session.Name == name);

    public TxState With(Session session) => this with { Sessions = Sessions.Set(session.Id, session) };

    public TxState Seen(long timestamp) => this with { Latest = Math.Max(Latest, timestamp) };

    /// <summary>A user gets an answer in this turn, so no restart may take this node's snapshots back before it.</summary>
    internal TxState Answered() => Latest <= Disk.Ceiling ? this : this with { Disk = Disk with { Ceiling = ((Latest / CeilingStep) + 1) * CeilingStep } };
}

/// <summary>An open transaction.</summary>
/// <param name="Id">Also its name in two-phase commit.</param>
/// <param name="Name">What its user calls it; null if it came as a whole.</param>
/// <param name="Level">Its isolation level.</param>
/// <param name="Snapshot">The timestamp at which it reads.</param>
public sealed record Session(TransactionId Id, string? Name, TxLevel Level, long Snapshot)
{
    /// <summary>The command in progress; null while the session is idle.</summary>
    public Call? Call { get; init; }

    /// <summary>How many of its requests have been answered.</summary>
    public int Step { get; init; }

    public Map<string, string?> Writes { get; init; }

    public Set<KeySpan> Reads { get; init; }

    /// <summary>The ranges that may hold something of it, and must hear of an abort.</summary>
    public Set<string> Touched { get; init; }

    /// <summary>The votes so far, combined; null before the commit.</summary>
    public Stamps? Stamps { get; init; }
}

/// <summary>A command in progress.</summary>
/// <param name="Caller">A user, or the bank.</param>
/// <param name="Operation">The caller's number for it.</param>
/// <param name="TimeLeft">When this runs out, the transaction aborts. That is also how deadlocks end.</param>
/// <param name="Statements">What to do.</param>
public sealed record Call(Address Caller, long Operation, TimeSpan TimeLeft, Seq<Statement> Statements)
{
    /// <summary>How many of the statements have started.</summary>
    public int Started { get; init; }

    /// <summary>What is left of the current statement. The first part is under way.</summary>
    public Seq<Part> Parts { get; init; }

    public TransactionId? BlockedBy { get; init; }

    public Seq<Row> Rows { get; init; }
}

/// <summary>One range's share of a statement.</summary>
public sealed record Part(string Range, Statement Statement);
