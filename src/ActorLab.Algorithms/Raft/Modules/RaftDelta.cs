using ActorLab.Core;
using MemoryPack;

namespace ActorLab.Algorithms.Raft;

/// <content>The journal stores what a turn changed, not the whole log.</content>
public sealed partial record RaftDisk : IDeltaDisk<RaftDisk, RaftDelta>, IMigratedDisk
{
    /// <summary>The format from before the store had nested transactions.</summary>
    public static IReadOnlyList<EarlierForm> EarlierForms =>
        [EarlierForm.ReadAs<RaftDisk>("d7545b1d12c59c14"), EarlierForm.ReadAs<RaftDelta>("5d9be83d02c9ccaa")];

    public RaftDelta DeltaSince(RaftDisk earlier)
    {
        if (ReferenceEquals(Log, earlier.Log))
        {
            return new RaftDelta(CurrentTerm, VotedFor, Log.LastIndex, default);
        }

        var (index, term) = (Snapshot.LastIncludedIndex, Snapshot.LastIncludedTerm);
        if (index > earlier.Log.SnapshotIndex && (index > earlier.Log.LastIndex || earlier.Log.TermAt(index) != term))
        {
            return new RaftDelta(CurrentTerm, VotedFor, index, Log.Entries) { Installed = Snapshot };
        }

        var same = Log.CommonPrefix(earlier.Log);
        return new RaftDelta(CurrentTerm, VotedFor, same, Log.Entries.Skip((int)(same - Log.SnapshotIndex)))
        {
            CompactedTo = index > earlier.Log.SnapshotIndex ? index : 0,
            MaxSessions = Snapshot.MaxSessions,
        };
    }

    public RaftDisk Apply(RaftDelta delta)
    {
        var (snapshot, log) = delta switch
        {
            { Installed: { } installed } =>
                (installed, new Log(installed.LastIncludedIndex, installed.LastIncludedTerm, default)),
            { CompactedTo: > 0 and var index } => (Snapshot.Through(Log, index, delta.MaxSessions), Log.CompactTo(index)),
            _ => (Snapshot, Log),
        };
        log = delta.KeepThrough == log.LastIndex ? log : log.KeepThrough(delta.KeepThrough);
        return new RaftDisk(delta.CurrentTerm, delta.VotedFor, delta.Added.IsEmpty ? log : log.AddRange(delta.Added))
        {
            Snapshot = snapshot,
        };
    }
}

/// <summary>One change of a server's disk.</summary>
/// <param name="CurrentTerm">The term after it.</param>
/// <param name="VotedFor">The vote after it.</param>
/// <param name="KeepThrough">The last index of the log that stays.</param>
/// <param name="Added">The entries after it.</param>
[MemoryPackable]
public sealed partial record RaftDelta(long CurrentTerm, NodeId? VotedFor, long KeepThrough, Seq<LogEntry> Added)
{
    /// <summary>
    /// The log was compacted through this index; 0 when it was not. The snapshot is not written: it follows from the one
    /// before and the entries between, which the disk has.
    /// </summary>
    public long CompactedTo { get; init; }

    /// <summary>Needed to rebuild it: see <see cref="RaftOptions.MaxSessions"/>.</summary>
    public int MaxSessions { get; init; }

    /// <summary>A leader's snapshot that replaces the whole log, if one was installed.</summary>
    public Snapshot? Installed { get; init; }
}
