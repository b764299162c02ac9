using ActorLab.Algorithms.AtomicCommit;
using ActorLab.Core;

namespace ActorLab.Algorithms.Transactions;

/// <summary>What coordinators, ranges and the bank say to each other.</summary>
public abstract record TxMessage
{
    /// <summary>To a range. A transaction has one request under way at a time, and repeats it until it is answered.</summary>
    public sealed record Request(TransactionId Transaction, int Step, TxLevel Level, long Snapshot, Statement Statement) : TxMessage;

    public abstract record Response(TransactionId Transaction, int Step) : TxMessage;

    public sealed record Found(TransactionId Transaction, int Step, Seq<Row> Rows) : Response(Transaction, Step);

    public sealed record Written(TransactionId Transaction, int Step, Row Row) : Response(Transaction, Step);

    /// <summary>A Yes, with what this range knows about the transaction's place in the order.</summary>
    public sealed record Voted(TransactionId Transaction, int Step, Stamps Stamps) : Response(Transaction, Step);

    /// <summary>The request waits for another transaction; the answer follows later.</summary>
    public sealed record Blocked(TransactionId Transaction, int Step, TransactionId By) : Response(Transaction, Step);

    /// <summary>The transaction must abort. The range's latest timestamp lets a node with a slow clock succeed next time.</summary>
    public sealed record Refused(TransactionId Transaction, int Step, string Why, long Latest) : Response(Transaction, Step);

    /// <summary>A message of two-phase commit's second phase. A decision to commit comes with its timestamps.</summary>
    public sealed record PhaseTwo(CommitMessage Message, Stamps? Stamps = null) : TxMessage;

    /// <summary>From a range that has something to clean up: what do you still need?</summary>
    public sealed record Poll : TxMessage;

    /// <summary>This node has finished all earlier transactions, and will not read at an earlier snapshot.</summary>
    public sealed record Oldest(TransactionId Transaction, long Snapshot) : TxMessage;

    /// <summary>From the bank to a coordinator.</summary>
    public sealed record Submit(long Number, TxCommand.Run Run) : TxMessage;

    /// <summary>The answer to it: a reply, or why there is none.</summary>
    public sealed record Done(long Number, TxReply? Reply, string Why) : TxMessage;
}

/// <summary>Where a transaction can stand in a serial order, as in the serial safety net (Wang, Johnson, Fekete and Pandis 2017).</summary>
/// <param name="At">Its commit timestamp; in a vote, the lowest that the range allows.</param>
/// <param name="Predecessor">Eta: the latest commit that must come before it.</param>
/// <param name="Successor">Pi: the earliest commit that must come after it, directly or through others.</param>
public sealed record Stamps(long At, long Predecessor, long Successor)
{
    public static Stamps After(long snapshot) => new(snapshot + 1, snapshot, long.MaxValue);

    public Stamps And(Stamps other) => new(Math.Max(At, other.At), Math.Max(Predecessor, other.Predecessor), Math.Min(Successor, other.Successor));
}

/// <summary>What a transaction did in one range. Reads are listed only at the serializable levels.</summary>
public sealed record Work(TransactionId Transaction, Map<string, string?> Writes, Set<KeySpan> Reads, Stamps Stamps)
{
    public bool WritesIn(KeySpan keys) => Writes.Keys.Any(keys.Contains);

    public bool ConflictsWith(Work other) => Reads.Any(other.WritesIn) || other.Reads.Any(WritesIn);
}
