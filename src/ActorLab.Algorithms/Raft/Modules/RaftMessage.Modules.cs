using ActorLab.Core;
using MemoryPack;

namespace ActorLab.Algorithms.Raft;

/// <content>The messages beyond Figure 2.</content>
public abstract partial record RaftMessage
{
    /// <summary>Asks whether the receiver would vote for the sender (thesis 9.6); changes nothing there.</summary>
    /// <param name="NextTerm">The term in which the sender would stand: one more than its own.</param>
    /// <param name="LastLogIndex">Index of the sender's last log entry.</param>
    /// <param name="LastLogTerm">Term of the sender's last log entry.</param>
    [MemoryPackable]
    public sealed partial record RequestPreVote(long NextTerm, long LastLogIndex, long LastLogTerm) : RaftMessage;

    /// <param name="Term">The receiver's term.</param>
    /// <param name="NextTerm">The term it was asked about.</param>
    /// <param name="VoteGranted">It would vote for the sender.</param>
    [MemoryPackable]
    public sealed partial record RequestPreVoteReply(long Term, long NextTerm, bool VoteGranted) : RaftMessage, IHasTerm;

    /// <summary>Figure 13: invoked by leader to send chunks of a snapshot to a follower. Leaders send them in order.</summary>
    /// <param name="Term">Leader's term.</param>
    /// <param name="LastIncludedIndex">The snapshot replaces all entries up through and including this index.</param>
    /// <param name="LastIncludedTerm">Term of lastIncludedIndex.</param>
    /// <param name="Offset">Byte offset where the chunk is positioned in the snapshot.</param>
    /// <param name="Data">Raw bytes of the chunk, starting at offset.</param>
    /// <param name="Done">True if this is the last chunk.</param>
    /// <param name="Round">As in <see cref="AppendEntries"/>.</param>
    [MemoryPackable]
    public sealed partial record InstallSnapshot(
        long Term, long LastIncludedIndex, long LastIncludedTerm, int Offset, Seq<byte> Data, bool Done, long Round) : RaftMessage, IHasTerm;

    /// <param name="Term">The follower's term, for the leader to update itself.</param>
    /// <param name="LastIncludedIndex">Identifies the snapshot.</param>
    /// <param name="Offset">How many bytes of it the follower has: the offset of the chunk that it wants next.</param>
    /// <param name="Installed">It has all that the snapshot holds.</param>
    /// <param name="Round">The round of the InstallSnapshot.</param>
    [MemoryPackable]
    public sealed partial record InstallSnapshotReply(
        long Term, long LastIncludedIndex, int Offset, bool Installed, long Round) : RaftMessage, IHasTerm;

    /// <summary>From outside: stand for election now.</summary>
    [MemoryPackable]
    public sealed partial record Elect : RaftMessage;

    /// <summary>From a leader to its successor: stand for election now (thesis 3.10).</summary>
    [MemoryPackable]
    public sealed partial record TimeoutNow(long Term) : RaftMessage, IHasTerm;

    /// <summary>From the server that was asked to the leader.</summary>
    [MemoryPackable]
    public sealed partial record ManageFor(long Operation, RaftChange Change) : RaftMessage;

    /// <summary>From the leader to the server that was asked.</summary>
    /// <param name="Operation">The request's number on that server.</param>
    /// <param name="Outcome">How it ended.</param>
    /// <param name="Says">The text for the user.</param>
    [MemoryPackable]
    public sealed partial record Managed(long Operation, ChangeOutcome Outcome, string Says) : RaftMessage, IWorded
    {
        public object WithoutWording() => this with { Says = "" };
    }

    /// <summary>From a follower to its leader: which index must I have applied to answer reads (thesis 6.4)?</summary>
    /// <param name="Term">The follower's term.</param>
    /// <param name="Number">The newest of the reads that it asks for, as their client counts them.</param>
    [MemoryPackable]
    public sealed partial record ReadIndex(long Term, long Number) : RaftMessage, IHasTerm;

    /// <param name="Term">Leader's term.</param>
    /// <param name="Number">What was asked for.</param>
    /// <param name="Index">All that was committed when the question arrived lies at or before it.</param>
    [MemoryPackable]
    public sealed partial record ReadIndexReply(long Term, long Number, long Index) : RaftMessage, IHasTerm;
}
