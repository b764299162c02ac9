using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;
using static ActorLab.Algorithms.Raft.RaftMessage;

namespace ActorLab.Algorithms.Raft;

/// <content>
/// Section 5.3, log replication. Entries flow one way: a leader only appends to its own log, and overwrites whatever
/// disagrees with it in the followers' logs.
/// </content>
public partial class RaftServer
{
    /// <summary>Figure 2, leaders: a command becomes an entry of the current term.</summary>
    internal RaftState Propose(RaftState leader, LogCommand command, Turn<RaftMessage> turn) =>
        Append(Batching.Admit(leader, command), Seq.Of(new LogEntry(leader.CurrentTerm, command)), turn);

    /// <summary>Appends to the leader's log, and runs <see cref="SendEntries"/> for each follower.</summary>
    internal RaftState Append(RaftState leader, Seq<LogEntry> entries, Turn<RaftMessage> turn)
    {
        var log = leader.Log.AddRange(entries);
        turn.Tell(turn.Self, new Persisted(leader.CurrentTerm, log.LastIndex));
        return Modules.Pipeline.SendToAll(leader with { Disk = leader.Disk with { Log = log } }, turn);
    }

    /// <summary>
    /// Figure 2, leaders: "If last log index ≥ nextIndex for a follower: send AppendEntries RPC with log entries starting
    /// at nextIndex."
    /// </summary>
    internal Progress SendEntries(RaftState leader, NodeId follower, Progress progress, Turn<RaftMessage> turn)
    {
        while (leader.Log.LastIndex >= progress.NextIndex && progress.InFlight.Count < Options.MaxInFlight)
        {
            var entries = leader.Log.Batch(progress.NextIndex, Options.MaxBatchBytes);
            SendAppend(leader, follower, prevLogIndex: progress.NextIndex - 1, entries, turn);
            progress = progress.Send(entries.Count, leader.Leadership!.Round);
        }

        return progress;
    }

    /// <summary>
    /// The message need not wait for the leader's disk (thesis 10.2.1), because the leader's copy counts only once
    /// <see cref="Persisted"/> has arrived.
    /// </summary>
    internal static void SendAppend(
        RaftState leader, NodeId follower, long prevLogIndex, Seq<LogEntry> entries, Turn<RaftMessage> turn)
    {
        var prevLogTerm = prevLogIndex == 0 ? 0 : leader.Log.TermAt(prevLogIndex);
        turn.TellBeforeDisk(ServerOn(follower), new AppendEntries(
            leader.CurrentTerm, prevLogIndex, prevLogTerm, entries, leader.CommitIndex, leader.Leadership!.Round));
    }

    /// <summary>Figure 2, AppendEntries RPC, receiver implementation.</summary>
    private RaftState AnswerAppend(RaftState state, Address leader, AppendEntries append, Turn<RaftMessage> turn)
    {
        if (append.Term < state.CurrentTerm) // step 1: the term in the reply makes the old leader step down
        {
            turn.Tell(leader, Reply(success: false, append.PrevLogIndex));
            return state;
        }

        state = Follow(state, leader.Node, turn);
        if (!IsConsistent(state.Log, append)) // step 2
        {
            turn.Tell(leader, Reply(success: false, append.PrevLogIndex, state.Log.ConflictAt(append.PrevLogIndex)));
            return state;
        }

        var log = StoreEntries(state, append); // steps 3 and 4
        var stored = ReferenceEquals(log, state.Log) ? state : state with { Disk = state.Disk with { Log = log } };
        var lastNew = append.PrevLogIndex + append.Entries.Count;
        Acknowledge(leader, Reply(success: true, lastNew), turn);
        stored = Modules.AfterAppend(state, stored, append, turn);

        // Step 5. Entries after lastNew have not been compared with the leader's, and may be left over from an old term.
        return CommitThrough(stored, Math.Min(append.LeaderCommit, lastNew), turn);

        AppendEntriesReply Reply(bool success, long index, (long Term, long FirstIndex) conflict = default) =>
            new(state.CurrentTerm, success, index, conflict.Term, conflict.FirstIndex, append.Round);
    }

    /// <summary>
    /// The consistency check. Comparing one entry is enough: a term has one leader, which writes each index once, so index
    /// and term identify an entry. That entry passed this same check when it was stored, and so on back to the empty log.
    /// Hence Log Matching: logs that share an entry are identical up to it.
    /// </summary>
    protected virtual bool IsConsistent(Log log, AppendEntries append) =>
        log.Matches(append.PrevLogIndex, append.PrevLogTerm);

    /// <summary>
    /// The log is cut only at a real conflict. A delayed message may hold fewer entries than the follower has since
    /// acknowledged, and cutting at its end would drop copies that the leader has already counted.
    /// </summary>
    protected virtual Log StoreEntries(RaftState state, AppendEntries append)
    {
        var (log, first, entries) = (state.Log, append.PrevLogIndex + 1, append.Entries);
        var present = 0;
        while (present < entries.Count && log.Matches(first + present, entries[present].Term))
        {
            present++;
        }

        if (present == entries.Count)
        {
            return log;
        }

        Invariant.Require(first + present > state.CommitIndex, "What is committed is never replaced");
        return log.KeepThrough(first + present - 1).AddRange(entries.Skip(present));
    }

    /// <summary>The leader will count this copy, so the reply waits for the disk, as every <c>Tell</c> does.</summary>
    protected virtual void Acknowledge(Address leader, AppendEntriesReply reply, Turn<RaftMessage> turn) =>
        turn.Tell(leader, reply);

    /// <summary>Figure 2, leaders: on success update nextIndex and matchIndex; on failure lower nextIndex and retry.</summary>
    private RaftState HearFollower(RaftState state, Address follower, AppendEntriesReply reply, Turn<RaftMessage> turn)
    {
        if (reply.Term != state.CurrentTerm || state.Leadership?.Followers.Find(follower.Node) is not { } before)
        {
            return state; // a reply from an earlier term says nothing about the follower's log today
        }

        var after = reply.Success ? before.Advance(reply) : before.BackUp(reply, state.Log);
        return UpdateProgress(state, follower.Node, before, after, turn);
    }

    /// <summary>Records a follower's progress, sends it what it still lacks, and commits what a majority now has.</summary>
    internal RaftState UpdateProgress(
        RaftState leader, NodeId follower, Progress before, Progress after, Turn<RaftMessage> turn)
    {
        leader = Modules.Pipeline.SendTo(leader, follower, after, turn);
        leader = after.MatchIndex > before.MatchIndex ? AdvanceCommit(leader, turn) : leader;
        return Modules.AfterReply(leader, follower, isNewRound: after.Round > before.Round, turn);
    }

    private RaftState CountOwnCopy(RaftState state, Persisted own, Turn<RaftMessage> turn) =>
        state.Leadership is { } leadership && own.Term == state.CurrentTerm && own.Index > leadership.DurableIndex
            ? AdvanceCommit(state with { Leadership = leadership with { DurableIndex = own.Index } }, turn)
            : state;
}
