using ActorLab.Core;
using MemoryPack;

namespace ActorLab.Algorithms.AtomicCommit;

/// <summary>The messages of section 7.4, but for the request for a vote: see <see cref="VoteRequest{TWork}"/>.</summary>
[MemoryPackable]
[MemoryPackUnion(1, typeof(Vote))]
[MemoryPackUnion(2, typeof(Decide))]
[MemoryPackUnion(3, typeof(Acknowledge))]
[MemoryPackUnion(4, typeof(DecisionRequest))]
public abstract partial record CommitMessage
{
    /// <summary>YES or NO, participant to coordinator.</summary>
    /// <param name="Transaction">Which one.</param>
    /// <param name="Yes">The participant can commit it, and will if it is told to.</param>
    /// <param name="Why">A sentence with a NO.</param>
    [MemoryPackable]
    public sealed partial record Vote(TransactionId Transaction, bool Yes, string Why) : CommitMessage;

    /// <summary>COMMIT or ABORT, from the coordinator, or from a participant that knows.</summary>
    [MemoryPackable]
    public sealed partial record Decide(TransactionId Transaction, Decision Decision) : CommitMessage;

    /// <summary>A participant's disk has the Commit: the coordinator need not remember it for its sake.</summary>
    [MemoryPackable]
    public sealed partial record Acknowledge(TransactionId Transaction) : CommitMessage;

    /// <summary>DECISION-REQ, from a participant in doubt, to the coordinator and to the other participants.</summary>
    [MemoryPackable]
    public sealed partial record DecisionRequest(TransactionId Transaction) : CommitMessage;
}

/// <summary>What says what there is to do: the only message that knows of it, so that all others are the same for any work.</summary>
/// <typeparam name="TWork">What a transaction changes at one participant.</typeparam>
[MemoryPackable]
[MemoryPackUnion(0, typeof(VoteRequest<>))]
public abstract partial record WorkMessage<TWork> : ISharedMessage;

/// <summary>VOTE-REQ, coordinator to participants.</summary>
/// <typeparam name="TWork">What a transaction changes at one participant.</typeparam>
/// <param name="Transaction">Which one.</param>
/// <param name="Changes">What it changes there.</param>
/// <param name="Participants">All of them, for the termination protocol.</param>
/// <param name="Oldest">Of the coordinator's transactions the oldest that somebody may still ask about.</param>
[MemoryPackable]
public sealed partial record VoteRequest<TWork>(TransactionId Transaction, TWork Changes, Set<NodeId> Participants, TransactionId Oldest)
    : WorkMessage<TWork>;
