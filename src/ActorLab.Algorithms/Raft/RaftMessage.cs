using ActorLab.Core;
using MemoryPack;

namespace ActorLab.Algorithms.Raft;

/// <summary>Section 5.1: servers exchange their current terms whenever they communicate.</summary>
internal interface IHasTerm
{
    long Term { get; }
}

/// <summary>The RPCs of Figure 2. The modules add more messages, and tags from 20 on belong to the clients.</summary>
[MemoryPackable]
[MemoryPackUnion(0, typeof(RequestVote))]
[MemoryPackUnion(1, typeof(RequestVoteReply))]
[MemoryPackUnion(2, typeof(RequestPreVote))]
[MemoryPackUnion(3, typeof(RequestPreVoteReply))]
[MemoryPackUnion(4, typeof(AppendEntries))]
[MemoryPackUnion(5, typeof(AppendEntriesReply))]
[MemoryPackUnion(6, typeof(Persisted))]
[MemoryPackUnion(7, typeof(Elect))]
[MemoryPackUnion(8, typeof(InstallSnapshot))]
[MemoryPackUnion(9, typeof(InstallSnapshotReply))]
[MemoryPackUnion(10, typeof(TimeoutNow))]
[MemoryPackUnion(12, typeof(ManageFor))]
[MemoryPackUnion(13, typeof(Managed))]
[MemoryPackUnion(14, typeof(ReadIndex))]
[MemoryPackUnion(15, typeof(ReadIndexReply))]
public abstract partial record RaftMessage
{
    /// <summary>Invoked by candidates to gather votes (section 5.2).</summary>
    /// <param name="Term">Candidate's term.</param>
    /// <param name="LastLogIndex">Index of candidate's last log entry (section 5.4).</param>
    /// <param name="LastLogTerm">Term of candidate's last log entry (section 5.4).</param>
    /// <param name="Disruptive">A forced election: servers vote even if they have a leader (thesis 4.2.3).</param>
    [MemoryPackable]
    public sealed partial record RequestVote(long Term, long LastLogIndex, long LastLogTerm, bool Disruptive) : RaftMessage, IHasTerm;

    /// <param name="Term">The voter's term, for the candidate to update itself.</param>
    /// <param name="VoteGranted">True means the candidate received the vote.</param>
    [MemoryPackable]
    public sealed partial record RequestVoteReply(long Term, bool VoteGranted) : RaftMessage, IHasTerm;

    /// <summary>Invoked by leader to replicate log entries (section 5.3); also used as heartbeat (section 5.2).</summary>
    /// <param name="Term">Leader's term.</param>
    /// <param name="PrevLogIndex">Index of log entry immediately preceding new ones.</param>
    /// <param name="PrevLogTerm">Term of that entry.</param>
    /// <param name="Entries">Log entries to store; empty for heartbeat.</param>
    /// <param name="LeaderCommit">Leader's commitIndex.</param>
    /// <param name="Round">The leader's heartbeat round, echoed in the reply.</param>
    [MemoryPackable]
    public sealed partial record AppendEntries(
        long Term, long PrevLogIndex, long PrevLogTerm, Seq<LogEntry> Entries, long LeaderCommit, long Round) : RaftMessage, IHasTerm;

    /// <param name="Term">The follower's term, for the leader to update itself.</param>
    /// <param name="Success">True if the follower contained an entry matching prevLogIndex and prevLogTerm.</param>
    /// <param name="Index">On success the last index that now matches; else the prevLogIndex that did not.</param>
    /// <param name="ConflictTerm">Term of the conflicting entry; 0 when the follower's log is too short (section 5.3).</param>
    /// <param name="ConflictIndex">The first index it stores for that term; one past its end when it is too short.</param>
    /// <param name="Round">The round of the AppendEntries.</param>
    [MemoryPackable]
    public sealed partial record AppendEntriesReply(
        long Term, bool Success, long Index, long ConflictTerm, long ConflictIndex, long Round) : RaftMessage, IHasTerm;

    /// <summary>From a leader to itself: its own log is on disk up to this index.</summary>
    [MemoryPackable]
    public sealed partial record Persisted(long Term, long Index) : RaftMessage;
}
