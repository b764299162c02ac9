using ActorLab.Algorithms.AtomicCommit;
using ActorLab.Core;
using static ActorLab.Algorithms.Transactions.TxMessage;

namespace ActorLab.Algorithms.Transactions;

/// <summary>
/// The dependency graph of the committed transactions (Adya 1999), as the turns of the coordinators show it. Timestamps say which
/// version each read saw, so it covers what clients' answers cannot: repeated values, sums, deletions, scans, sessions and the bank.
/// </summary>
internal sealed record TxGraph
{
    /// <summary>Older commits are forgotten. A transaction whose cycle might pass through one of them counts as not checked.</summary>
    public const int MaxRecent = 1_000;

    /// <summary>What each open transaction has read.</summary>
    public Map<TransactionId, Seq<SnapshotRead>> Reading { get; init; }

    /// <summary>In the order of the decisions.</summary>
    public Seq<CommittedTx> Recent { get; init; }

    /// <summary>The latest timestamp in a forgotten commit.</summary>
    public long Forgotten { get; init; } = long.MinValue;

    /// <summary>How many transactions have committed, by the number of their level.</summary>
    public Map<int, long> Commits { get; init; }

    /// <summary>How many commits, from read committed up, depend on forgotten ones.</summary>
    public long TooOld { get; init; }

    /// <summary>The first cycle, as a clause.</summary>
    public string? Cycle { get; init; }

    public long CommitsFrom(TxLevel level) => Commits.Where(count => count.Key >= (int)level).Sum(count => count.Value);

    public TxGraph After(Happening turn)
    {
        if (turn.After is not TxState after)
        {
            return this;
        }

        if (turn.Before is not TxState before)
        {
            return this with { Reading = Reading.RemoveAll(Reading.Keys.Where(id => id.Coordinator == turn.Where.Node)) };
        }

        var graph = TxLedger.ReadIn(turn, before) is var (reader, keys, _) ? Read(reader, keys) : this;
        foreach (var ended in before.Sessions.Values.Where(session => !after.Sessions.ContainsKey(session.Id)))
        {
            var (stamps, reads) = (after.Disk.Stamps.Find(ended.Id), graph.Reading.Find(ended.Id));
            graph = graph with { Reading = graph.Reading.Remove(ended.Id) };
            if (stamps is not null || SaysCommitted(turn, ended.Id))
            {
                // Without a timestamp it wrote nothing, or at level none, whose writes have no place among the commits.
                graph = graph.Commit(new CommittedTx(ended.Name ?? $"{ended.Id}", ended.Level, stamps?.At ?? ended.Snapshot, reads, stamps is null ? [] : ended.Writes.Keys.ToSet()));
            }
        }

        return graph;
    }

    private static bool SaysCommitted(Happening turn, TransactionId id) => turn.Effects.Any(effect => effect switch
    {
        Effect.Report { Event: HistoryEvent.Completed { Reply: TxReply reply } } => reply,
        Effect.Send { Message: Done { Reply: { } reply } } => reply,
        _ => null,
    } is { Summary: TxCoordinator.Committed } said && said.Transaction == id);

    private TxGraph Read(Session reader, KeySpan keys) => this with
    {
        Reading = Reading.Set(reader.Id, Reading.Find(reader.Id).Add(new SnapshotRead(keys, reader.Snapshot, reader.Writes.Keys.Where(keys.Contains).ToSet()))),
    };

    private TxGraph Commit(CommittedTx newest)
    {
        var (cycle, earliest) = Cycle is null ? Search(newest) : (null, long.MaxValue);
        var isFull = Recent.Count == MaxRecent;
        return this with
        {
            Recent = Recent.Skip(isFull ? 1 : 0).Add(newest),
            Forgotten = isFull ? Math.Max(Forgotten, Recent[0].Latest) : Forgotten,
            Commits = Commits.Set((int)newest.Level, Commits.Find((int)newest.Level) + 1),
            TooOld = TooOld + (earliest <= Forgotten && !newest.Reads.IsEmpty ? 1 : 0),
            Cycle = Cycle ?? (cycle is { } found ? Explain(found) : null),
        };
    }

    /// <summary>The graph had no cycle, so a new one passes through the newest commit. Breadth first finds a shortest one.</summary>
    /// <returns>The cycle, if any, and the earliest timestamp of the transactions that the search reached.</returns>
    private (Seq<CommittedTx>? Cycle, long Earliest) Search(CommittedTx newest)
    {
        List<Seq<CommittedTx>> paths = [[newest]];
        var isReached = new bool[Recent.Count];
        for (var next = 0; next < paths.Count; next++)
        {
            var path = paths[next];
            if (next > 0 && path.Last.Before(newest) is not null)
            {
                return (path, long.MaxValue);
            }

            for (var i = 0; i < Recent.Count; i++)
            {
                if (!isReached[i] && path.Last.Before(Recent[i]) is not null)
                {
                    isReached[i] = true;
                    paths.Add(path.Add(Recent[i]));
                }
            }
        }

        return (null, paths.Min(path => path.Last.Earliest));
    }

    private static string Explain(Seq<CommittedTx> cycle)
    {
        var steps = cycle.Select((one, i) => one.Before(cycle[(i + 1) % cycle.Count]));
        var isSkew = cycle is [var one, var other] && !one.Writes.Any(other.Writes.Contains) && !one.Writes.IsEmpty && !other.Writes.IsEmpty
            && cycle.All(tx => tx.Level >= TxLevel.SnapshotIsolation);
        var excuse = cycle.MinBy(tx => tx.Level) is { Level: < TxLevel.Serializable } weakest
            ? $". That is beyond the bound: {weakest.Name} ran at {weakest.Level.Name()}"
            : "";
        return $"no serial order was left{(isSkew ? " (write skew)" : "")}: {string.Join("; ", steps)}{excuse}";
    }
}

/// <param name="Keys">What was read, absent keys included.</param>
/// <param name="Snapshot">The timestamp at which it was read.</param>
/// <param name="Own">The keys among them for which the reader saw its own writes.</param>
internal sealed record SnapshotRead(KeySpan Keys, long Snapshot, Set<string> Own)
{
    public bool Covers(string key) => Keys.Contains(key) && !Own.Contains(key);
}

/// <summary>A node of the <see cref="TxGraph"/>. Its writes have the timestamp <paramref name="At"/>.</summary>
internal sealed record CommittedTx(string Name, TxLevel Level, long At, Seq<SnapshotRead> Reads, Set<string> Writes)
{
    public long Earliest { get; } = Reads.Select(read => read.Snapshot).Append(At).Min();

    public long Latest { get; } = Reads.Select(read => read.Snapshot).Append(At).Max();

    /// <summary>Why it must come before another in a serial order, as a clause; null if nothing says so.</summary>
    public string? Before(CommittedTx other) => other.Latest < Earliest ? null : DependencyOf(other);

    private string? DependencyOf(CommittedTx other) =>
        At < other.At && Writes.FirstOrDefault(other.Writes.Contains) is { } overwritten
            ? $"{Name} wrote {overwritten} before {other.Name} did"
        : Writes.FirstOrDefault(key => other.Reads.Any(read => read.Snapshot >= At && read.Covers(key))) is { } seen
            ? $"{Name} wrote {seen} before {other.Name} read it"
        : other.Writes.FirstOrDefault(key => Reads.Any(read => read.Snapshot < other.At && read.Covers(key))) is { } missed
            ? $"{Name} read {missed} before {other.Name} wrote it"
        : null;
}
