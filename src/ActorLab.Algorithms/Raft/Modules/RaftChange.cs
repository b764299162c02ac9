using ActorLab.Core;
using MemoryPack;

namespace ActorLab.Algorithms.Raft;

/// <summary>What an operator may ask of the servers (thesis chapters 3.10, 4 and 5).</summary>
[MemoryPackable]
[MemoryPackUnion(0, typeof(Add))]
[MemoryPackUnion(1, typeof(Remove))]
[MemoryPackUnion(2, typeof(Transfer))]
[MemoryPackUnion(3, typeof(TakeSnapshot))]
public abstract partial record RaftChange
{
    /// <summary>A server becomes a learner, and votes once it has caught up.</summary>
    [MemoryPackable]
    public sealed partial record Add(NodeId Server) : RaftChange;

    /// <summary>A server leaves the cluster.</summary>
    [MemoryPackable]
    public sealed partial record Remove(NodeId Server) : RaftChange;

    /// <summary>The leader hands over to another server; null for the most up-to-date one.</summary>
    [MemoryPackable]
    public sealed partial record Transfer(NodeId? To) : RaftChange;

    /// <summary>The server that is asked compacts its log now.</summary>
    [MemoryPackable]
    public sealed partial record TakeSnapshot : RaftChange;
}

/// <summary>How a change ended.</summary>
public enum ChangeOutcome
{
    Done,

    /// <summary>The request is invalid, and nothing was tried.</summary>
    Refused,

    /// <summary>It had no effect, but a retry may succeed.</summary>
    Failed,

    /// <summary>It may have taken effect, or may still do so.</summary>
    Unknown,
}

/// <summary>The answer to a change.</summary>
/// <param name="IsRefusal">Whether the request was invalid.</param>
/// <param name="Says">A sentence.</param>
public sealed record ChangeReply(bool IsRefusal, string Says);
