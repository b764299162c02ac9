using ActorLab.Algorithms.AtomicCommit;
using ActorLab.Core;

namespace ActorLab.Algorithms.Transactions;

/// <param name="At">The writer's commit timestamp.</param>
/// <param name="Value">Null for a deletion.</param>
/// <param name="Successor">The earliest commit that must follow whoever missed this version: see <see cref="Stamps"/>.</param>
/// <param name="Writer">Who wrote it.</param>
/// <param name="Step">At level none the request that wrote it, so that a repeat writes nothing; otherwise 0.</param>
public sealed record KeyVersion(long At, string? Value, long Successor, TransactionId Writer, int Step = 0);

/// <summary>A write lock, with the uncommitted value and the request that wrote it.</summary>
public sealed record WriteLock(TransactionId Holder, int Step, string? Value);

/// <summary>A range's keys, and its log as a participant. Locks are durable, so open transactions survive a move.</summary>
public sealed record RangeDisk : IParticipantDisk<RangeDisk, Work>
{
    /// <summary>Of each key, oldest first.</summary>
    public Map<string, Seq<KeyVersion>> Versions { get; init; }

    public Map<string, WriteLock> Locks { get; init; }

    /// <summary>When a serializable reader of these keys last committed. A span covers absent keys too, which catches phantoms.</summary>
    public Map<KeySpan, long> Readers { get; init; }

    /// <summary>The highest timestamp that was read or committed here. Whatever prepares next gets a higher one.</summary>
    public long Latest { get; init; }

    /// <summary>Earlier snapshots can no longer be read.</summary>
    public long Horizon { get; init; }

    public Map<TransactionId, Prepared<Work>> Prepared { get; init; }

    public Map<TransactionId, Decision> Decided { get; init; }

    public Map<NodeId, TransactionId> Oldest { get; init; }

    public bool HasEnded(TransactionId transaction) => !Prepared.ContainsKey(transaction) && (Decided.ContainsKey(transaction) || this.IsOver(transaction));

    public KeyVersion? Newest(string key) => Versions.Find(key) is [.., var newest] ? newest : null;

    /// <summary>The locks have settled all write conflicts, and the coordinator judges the rest.</summary>
    public string? WhyNot(Work work, NodeId self) => null;

    public RangeDisk Do(Work work)
    {
        var (at, _, successor) = work.Stamps;
        return work.Writes.Aggregate(
            this with { Latest = Math.Max(Latest, at), Readers = Readers.SetAll(work.Reads.ToMap(keys => keys, keys => Math.Max(at, Readers.Find(keys)))) },
            (disk, write) => disk.With(write.Key, new KeyVersion(at, write.Value, Math.Min(at, successor), work.Transaction)));
    }

    public RangeDisk With(string key, KeyVersion version) =>
        this with { Versions = Versions.Set(key, [.. Versions.Find(key), version]), Latest = Math.Max(Latest, version.At) };

    public RangeDisk WithLog(Map<TransactionId, Prepared<Work>> prepared, Map<TransactionId, Decision> decided, Map<NodeId, TransactionId> oldest) =>
        this with { Prepared = prepared, Decided = decided, Oldest = oldest };
}

/// <param name="Disk">The part that survives a crash or a move.</param>
public sealed record RangeState(RangeDisk Disk) : IOnDisk<RangeDisk>
{
    /// <summary>Blocked requests, in the order of their arrival.</summary>
    public Seq<Waiter> Waiting { get; init; }

    /// <summary>The oldest snapshot that each node has reported.</summary>
    public Map<NodeId, long> Snapshots { get; init; }

    /// <summary>How many polls in a row each node has left unanswered.</summary>
    public Map<NodeId, int> Silent { get; init; }

    public bool IsPolling { get; init; }
}

public sealed record Waiter(TxMessage.Request Request, TransactionId For);
