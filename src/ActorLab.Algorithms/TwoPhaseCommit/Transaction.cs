using ActorLab.Core;
using MemoryPack;

namespace ActorLab.Algorithms.AtomicCommit;

/// <summary>
/// The name of a transaction, never used twice: the coordinator counts its starts on its disk, and its transactions since
/// the last one. Of one coordinator a later transaction has a greater name.
/// </summary>
/// <param name="Coordinator">The node whose coordinator decides it.</param>
/// <param name="Incarnation">How often that coordinator had started, from 1.</param>
/// <param name="Number">From 1 in each incarnation.</param>
[MemoryPackable]
public readonly partial record struct TransactionId(NodeId Coordinator, int Incarnation, int Number)
    : IComparable<TransactionId>
{
    public int CompareTo(TransactionId other) =>
        Coordinator.CompareTo(other.Coordinator) is var byNode and not 0 ? byNode
        : Incarnation.CompareTo(other.Incarnation) is var byIncarnation and not 0 ? byIncarnation
        : Number.CompareTo(other.Number);

    public override string ToString() => $"{Coordinator}.{Incarnation}.{Number}";

    public static bool operator <(TransactionId left, TransactionId right) => left.CompareTo(right) < 0;

    public static bool operator >(TransactionId left, TransactionId right) => left.CompareTo(right) > 0;

    public static bool operator <=(TransactionId left, TransactionId right) => left.CompareTo(right) <= 0;

    public static bool operator >=(TransactionId left, TransactionId right) => left.CompareTo(right) >= 0;
}

/// <summary>What a process decides; never the one after the other.</summary>
public enum Decision
{
    Commit,
    Abort,
}

/// <summary>Where the roles are: one of each kind on a node.</summary>
public static class CommitPlaces
{
    public const string CoordinatorRole = "coordinator";

    public const string ParticipantRole = "participant";

    public static Address ParticipantOn(NodeId node) => new(node, ParticipantRole);

    /// <summary>Who decides a transaction.</summary>
    public static Address CoordinatorOf(TransactionId transaction) => new(transaction.Coordinator, CoordinatorRole);
}
