using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;
using MemoryPack;

namespace ActorLab.Algorithms.Raft;

/// <summary>One entry: a command, and the term when its leader received it.</summary>
[MemoryPackable]
public sealed partial record LogEntry(long Term, LogCommand Command)
{
    /// <summary>About how many bytes it takes in a message.</summary>
    [MemoryPackIgnore]
    public int Bytes => Command.Bytes;
}

/// <summary>
/// The log. Indices count from 1, as in the paper, and are not positions in a list: the entries up to
/// <paramref name="SnapshotIndex"/> may have been replaced by a snapshot.
/// </summary>
/// <param name="SnapshotIndex">The last index that is not in <paramref name="Entries"/> any more; 0 while all are.</param>
/// <param name="SnapshotTerm">The term of the entry there.</param>
/// <param name="Entries">The entries after it.</param>
[MemoryPackable]
public sealed partial record Log(long SnapshotIndex, long SnapshotTerm, Seq<LogEntry> Entries)
{
    public static readonly Log Empty = new(0, 0, default);

    [MemoryPackIgnore]
    public long LastIndex => SnapshotIndex + Entries.Count;

    [MemoryPackIgnore]
    public long LastTerm => Entries.IsEmpty ? SnapshotTerm : Entries.Last.Term;

    public LogEntry this[long index] => Entries[(int)(index - SnapshotIndex - 1)];

    /// <summary>The term of the entry at an index from <see cref="SnapshotIndex"/> to <see cref="LastIndex"/>.</summary>
    public long TermAt(long index) => index == SnapshotIndex ? SnapshotTerm : this[index].Term;

    /// <summary>Whether the log has an entry of that term at that index. Index 0 and compacted entries always match.</summary>
    public bool Matches(long index, long term) =>
        index < SnapshotIndex || (index <= LastIndex && TermAt(index) == term);

    public Log Add(LogEntry entry) => this with { Entries = Entries.Add(entry) };

    public Log AddRange(Seq<LogEntry> entries) => this with { Entries = Entries.AddRange(entries) };

    /// <summary>Drops the entries after an index.</summary>
    public Log KeepThrough(long index) => this with { Entries = Entries.Take((int)(index - SnapshotIndex)) };

    /// <summary>
    /// End of section 5.3: the term of a conflicting entry and the first index of that term, so that the leader can skip the
    /// whole term. If the log is too short, term 0 and the index after its end.
    /// </summary>
    public (long Term, long FirstIndex) ConflictAt(long index) =>
        index > LastIndex ? (0, LastIndex + 1) : (TermAt(index), FirstIndexOf(TermAt(index)));

    /// <summary>
    /// The first index that has at least this term: terms only grow along a log. One past the end if none has.
    /// </summary>
    public long FirstIndexOf(long term)
    {
        var (low, high) = (SnapshotIndex + 1, LastIndex + 1);
        while (low < high)
        {
            var middle = low + ((high - low) / 2);
            if (TermAt(middle) < term)
            {
                low = middle + 1;
            }
            else
            {
                high = middle;
            }
        }

        return low;
    }
}
