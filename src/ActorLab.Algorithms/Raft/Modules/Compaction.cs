namespace ActorLab.Algorithms.Raft;

/// <param name="Mark">A snapshot that has been taken but has not replaced the log yet.</param>
/// <param name="AppliedBytes">The size of the entries applied since the last one was taken.</param>
public readonly record struct CompactionState(Snapshot? Mark, long AppliedBytes);

/// <summary>
/// Section 7, log compaction. Each server does it on its own: a snapshot covers only committed entries, so there is nothing
/// left to agree on. The log is cut some time after the snapshot is taken, so that a slightly slow follower still gets entries.
/// </summary>
internal class Compaction(RaftOptions options)
{
    /// <summary>The log may grow to this multiple of its limits while a follower catches up.</summary>
    private const int Grace = 4;

    public virtual RaftState Restore(RaftState state, Snapshot snapshot) => state with
    {
        CommitIndex = state.Log.SnapshotIndex,
        LastApplied = state.Log.SnapshotIndex,
        Machine = snapshot.Machine,
        Sessions = snapshot.Sessions,
        Compaction = default,
    };

    public RaftState MarkIfLong(RaftState state, long firstApplied)
    {
        if (options.CompactEntries == 0)
        {
            return state;
        }

        var (mark, bytes) = state.Compaction;
        bytes += state.Log.BytesOf(firstApplied, state.LastApplied);
        return state with { Compaction = mark is null && Exceeds(state, bytes, 1) ? new(SnapshotOf(state), 0) : new(mark, bytes) };
    }

    public RaftState CompactIfDue(RaftState state) =>
        state.Compaction is ({ } mark, var bytes)
        && (state.LastApplied - mark.LastIncludedIndex >= options.KeepEntries || bytes >= options.CompactBytes)
        && (Exceeds(state, bytes, Grace) || !IsNeededByFollower(state, mark.LastIncludedIndex))
            ? Compact(state, mark)
            : state;

    public RaftState CompactNow(RaftState state) => Compact(state, SnapshotOf(state));

    private bool Exceeds(RaftState state, long bytes, long factor) =>
        state.LastApplied - state.Log.SnapshotIndex >= factor * options.CompactEntries || bytes >= factor * options.CompactBytes;

    /// <summary>Nothing is copied: the state machine and the sessions are immutable.</summary>
    private Snapshot SnapshotOf(RaftState state) => new(
        state.LastApplied, state.Log.TermAt(state.LastApplied), Configurations.At(state, state.LastApplied), state.Machine,
        state.Sessions, options.MaxSessions);

    /// <summary>Without this check a slow follower could need one snapshot after another and never catch up.</summary>
    private static bool IsNeededByFollower(RaftState state, long index)
    {
        foreach (var (_, progress) in state.Leadership?.Followers ?? default)
        {
            if (progress.Active && progress.MatchIndex < index)
            {
                return true;
            }
        }

        return false;
    }

    private static RaftState Compact(RaftState state, Snapshot snapshot) => state with
    {
        Disk = state.Disk with { Log = state.Log.CompactTo(snapshot.LastIncludedIndex), Snapshot = snapshot },
        Compaction = state.Compaction with { Mark = null },
    };
}
