using ActorLab.Core;
using static ActorLab.Algorithms.Raft.RaftMessage;

namespace ActorLab.Algorithms.Raft;

/// <summary>
/// Everything beyond Figure 2, and the order in which the modules hear of what the server does. A module holds only
/// settings and timers; its state is a part of <see cref="RaftState"/>. A mutant replaces one module with a wrong one.
/// </summary>
internal sealed record RaftModules(RaftServer Server, Set<NodeId> InitialVoters, RaftOptions Options)
{
    public PreVote PreVote { get; } = new(Server);
    public CheckQuorum CheckQuorum { get; } = new(Server, Options);
    public Pipeline Pipeline { get; } = new(Server, Options);
    public Batching Batching { get; } = new(Server, Options);
    public LeaderReads LeaderReads { get; } = new(Server, Options);
    public FollowerReads FollowerReads { get; } = new(Server, Options);
    public Compaction Compaction { get; init; } = new(Options);
    public SnapshotReceiver SnapshotReceiver { get; init; } = new(Server);
    public Configurations Configurations { get; } = new(InitialVoters, Options.Servers);
    public Membership Membership { get; init; } = new(Server, Options);
    public Learners Learners { get; init; } = new(Server, Options);
    public LeadershipTransfer Transfer { get; } = new(Server, Options);
    public Admin Admin { get; } = new(Server, Options);

    public RaftState Recover(RaftDisk disk, NodeId self) =>
        LoadSnapshot(new RaftState(disk == RaftDisk.Empty ? Options.FirstDisks.FindOr(self, disk) : disk));

    /// <summary>Resets the state machine and the configuration to what the disk says.</summary>
    public RaftState LoadSnapshot(RaftState state) => Configurations.Reload(Compaction.Restore(state, state.Disk.Snapshot));

    public RaftState Receive(RaftState state, Address sender, RaftMessage message, Turn<RaftMessage> turn) => message switch
    {
        RequestPreVote request => PreVote.Answer(state, sender, request, turn),
        RequestPreVoteReply reply => PreVote.Count(state, sender, reply, turn),
        InstallSnapshot chunk => SnapshotReceiver.Answer(state, sender, chunk, turn),
        InstallSnapshotReply reply when reply.Term == state.CurrentTerm && state.Leadership?.Followers.Find(sender.Node) is { } before =>
            Server.UpdateProgress(state, sender.Node, before, before.Advance(reply), turn),
        TimeoutNow request => Transfer.TakeOver(state, request, turn),
        ReadIndex request => LeaderReads.TakeForFollower(state, sender, request, turn),
        ReadIndexReply reply => FollowerReads.HearIndex(state, reply, turn),
        ManageFor request => Admin.TakeForwarded(state, sender, request, turn),
        Managed reply => Admin.Finish(state, reply.Operation, reply.Outcome, reply.Says, turn),
        _ => state, // a reply to an earlier leader, or nothing that peers send
    };

    public RaftState Expire(RaftState state, Timer timer, Turn<RaftMessage> turn) => timer.Name switch
    {
        "quorum" => CheckQuorum.Check(state, turn),
        "linger" => Batching.Flush(state, turn),
        "catch-up" => Learners.TimeOut(state, turn),
        "handover" => LeadershipTransfer.Abort(state, turn),
        "patience" => Admin.GiveUp(state, turn),
        _ => throw new InvalidOperationException($"A Raft server has no timer {timer.Name}."),
    };

    public RaftState AfterHeartbeats(RaftState leader, Turn<RaftMessage> turn) =>
        LeaderReads.Confirm(Pipeline.Flush(leader, turn), turn); // a single voter confirms its own round

    /// <summary>A follower has accepted an AppendEntries.</summary>
    public RaftState AfterAppend(RaftState before, RaftState after, AppendEntries append, Turn<RaftMessage> turn) =>
        FollowerReads.Retry(ReferenceEquals(before.Log, after.Log) ? after : Configurations.Adopt(after, append), append.Round, turn);

    /// <summary>The leader has heard from a follower.</summary>
    public RaftState AfterReply(RaftState state, NodeId follower, bool isNewRound, Turn<RaftMessage> turn)
    {
        if (state.Leadership?.Followers.ContainsKey(follower) != true)
        {
            return state; // the reply committed the removal of one of the two
        }

        state = isNewRound ? LeaderReads.Confirm(state, turn) : state;
        return LeadershipTransfer.SignalIfReady(Learners.PromoteIfReady(state, follower, turn), follower, turn);
    }

    /// <summary>Compacting first leaves the entries that a turn commits in the log, where observers read them.</summary>
    public RaftState BeforeCommit(RaftState state) => Compaction.CompactIfDue(state);

    public RaftState AfterCommit(RaftState before, RaftState state, Turn<RaftMessage> turn)
    {
        var first = before.CommitIndex + 1;
        state = Compaction.MarkIfLong(state, first);
        if (state.Leadership is null)
        {
            return FollowerReads.AnswerReady(state, turn);
        }

        state = LeaderReads.AnswerReady(Batching.Release(state, first), turn);
        return Batching.StartNext(Membership.FinishIfCommitted(state, first, turn), first, turn);
    }

    public RaftState BeforeSteppingDown(RaftState leader, long term, Turn<RaftMessage> turn)
    {
        leader = Membership.Abandon(Transfer.Finish(leader, term, turn), turn);
        CheckQuorum.Stop(turn);
        Batching.StopWaiting(leader, turn);
        return leader;
    }
}
