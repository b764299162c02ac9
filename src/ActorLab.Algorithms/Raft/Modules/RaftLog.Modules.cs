using ActorLab.Core;

namespace ActorLab.Algorithms.Raft;

/// <content>What compaction, batching and the journal need from the log.</content>
public sealed partial record Log
{
    /// <summary>
    /// The log after an index. A copy, because a slice would keep the earlier entries alive.
    /// </summary>
    public Log CompactTo(long index) =>
        new(index, TermAt(index), Seq.Of(Entries.Skip((int)(index - SnapshotIndex)).Span));

    /// <summary>
    /// The entries from an index on, as many as fit into that many bytes, but at least one; none past the end.
    /// </summary>
    public Seq<LogEntry> Batch(long from, int maxBytes)
    {
        var rest = Entries.Skip((int)(from - SnapshotIndex - 1));
        var (count, bytes) = (0, 0L);
        foreach (var entry in rest.Span)
        {
            bytes += entry.Bytes;
            if (bytes > maxBytes && count > 0)
            {
                break;
            }

            count++;
        }

        // A slice would keep the whole log alive for as long as the message.
        return Seq.Of(rest.Take(count).Span);
    }

    /// <summary>The size of a range of entries, both ends included.</summary>
    public long BytesOf(long first, long last)
    {
        var bytes = 0L;
        for (var index = first; index <= last; index++)
        {
            bytes += this[index].Bytes;
        }

        return bytes;
    }

    /// <summary>
    /// The last index up to which two logs are the same. Where they have an entry of the same term at an index, they are
    /// the same up to there (Log Matching, section 5.3): so a binary search finds it.
    /// </summary>
    public long CommonPrefix(Log other)
    {
        var (low, high) = (Math.Max(SnapshotIndex, other.SnapshotIndex), Math.Min(LastIndex, other.LastIndex));
        if (high <= low)
        {
            return low; // one of them begins where the other ends, or later
        }

        if (TermAt(high) == other.TermAt(high))
        {
            return high;
        }

        while (low < high)
        {
            var middle = low + ((high - low + 1) / 2);
            if (TermAt(middle) == other.TermAt(middle))
            {
                low = middle;
            }
            else
            {
                high = middle - 1;
            }
        }

        return low;
    }
}
