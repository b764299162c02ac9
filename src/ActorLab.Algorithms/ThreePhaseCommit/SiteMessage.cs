using ActorLab.Algorithms.AtomicCommit;
using ActorLab.Core;
using MemoryPack;

namespace ActorLab.Algorithms.ThreePhase;

/// <summary>What sites say to each other about a transaction.</summary>
[MemoryPackable]
[MemoryPackUnion(0, typeof(VoteRequest))]
[MemoryPackUnion(1, typeof(Vote))]
[MemoryPackUnion(2, typeof(Prepare))]
[MemoryPackUnion(3, typeof(Retreat))]
[MemoryPackUnion(4, typeof(Ack))]
[MemoryPackUnion(5, typeof(Decide))]
[MemoryPackUnion(6, typeof(Poll))]
[MemoryPackUnion(7, typeof(Undecided))]
public abstract partial record SiteMessage(TransactionId Id)
{
    /// <summary>Phase 1, from the coordinator.</summary>
    /// <param name="Id">The transaction.</param>
    /// <param name="Work">What changes at the receiver, and which sites take part.</param>
    /// <param name="Unsettled">The coordinator's earlier transactions that a site may still ask about. The rest can be forgotten.</param>
    [MemoryPackable]
    public sealed partial record VoteRequest(TransactionId Id, Prepared<Map<string, long>> Work, Set<TransactionId> Unsettled) : SiteMessage(Id);

    /// <summary>Yes or No.</summary>
    /// <param name="Id">The transaction.</param>
    /// <param name="Objection">The reason for a No; null for a Yes.</param>
    /// <param name="InDoubt">The other transactions that the sender has yet to decide.</param>
    [MemoryPackable]
    public sealed partial record Vote(TransactionId Id, string? Objection, Set<TransactionId> InDoubt) : SiteMessage(Id);

    /// <summary>Phase 2, from the coordinator or a backup in p: move to p.</summary>
    [MemoryPackable]
    public sealed partial record Prepare(TransactionId Id) : SiteMessage(Id);

    /// <summary>From a backup in w: move back to w.</summary>
    [MemoryPackable]
    public sealed partial record Retreat(TransactionId Id) : SiteMessage(Id);

    /// <summary>The sender has moved.</summary>
    [MemoryPackable]
    public sealed partial record Ack(TransactionId Id) : SiteMessage(Id);

    /// <summary>Phase 3, and the answer to a poll from a site that knows the outcome.</summary>
    [MemoryPackable]
    public sealed partial record Decide(TransactionId Id, Decision Decision) : SiteMessage(Id);

    /// <summary>After a timeout: who is still there, and does anyone know the outcome?</summary>
    [MemoryPackable]
    public sealed partial record Poll(TransactionId Id) : SiteMessage(Id);

    /// <summary>The answer to a poll from a site in w or p. It is operational if it has not crashed since it voted.</summary>
    [MemoryPackable]
    public sealed partial record Undecided(TransactionId Id, bool IsOperational) : SiteMessage(Id);
}
