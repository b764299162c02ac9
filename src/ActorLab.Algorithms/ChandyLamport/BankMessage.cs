using ActorLab.Core;
using MemoryPack;

namespace ActorLab.Algorithms.ChandyLamport;

/// <summary>Several snapshots may be under way: each is known by its initiator and a number.</summary>
[MemoryPackable]
public readonly partial record struct SnapshotId(NodeId Initiator, int Number) : IComparable<SnapshotId>
{
    public int CompareTo(SnapshotId other) =>
        Initiator.CompareTo(other.Initiator) is var by and not 0 ? by : Number.CompareTo(other.Number);

    public override string ToString() => $"{Initiator}#{Number}";
}

/// <summary>What accounts say to each other.</summary>
[MemoryPackable]
[MemoryPackUnion(0, typeof(Transfer))]
[MemoryPackUnion(1, typeof(Marker))]
[MemoryPackUnion(2, typeof(Recorded))]
public abstract partial record BankMessage
{
    /// <summary>A message of the underlying computation: money on its way.</summary>
    /// <param name="Amount">More than 0.</param>
    [MemoryPackable]
    public sealed partial record Transfer(long Amount) : BankMessage
    {
        public override string ToString() => $"{Amount}";
    }

    /// <summary>Divides what was sent before the sender's recording from what was sent after it.</summary>
    /// <param name="Snapshot">Which recording.</param>
    [MemoryPackable]
    public sealed partial record Marker(SnapshotId Snapshot) : BankMessage
    {
        public override string ToString() => $"marker {Snapshot}";
    }

    /// <summary>An account's part of a snapshot, for the initiator who collects them (section 3.3).</summary>
    [MemoryPackable]
    public sealed partial record Recorded(SnapshotId Snapshot, LocalSnapshot Part) : BankMessage;
}
