using ActorLab.Algorithms.ChandyLamport;
using ActorLab.Core;
using MemoryPack;

namespace ActorLab.Algorithms.LaiYang;

/// <summary>What replaces the bank's transfers and markers on channels that reorder.</summary>
[MemoryPackable]
[MemoryPackUnion(10, typeof(Transfer))]
[MemoryPackUnion(11, typeof(Marker))]
public abstract partial record ColouredMessage : ISharedMessage
{
    /// <summary>Money on its way, in its sender's colour.</summary>
    /// <param name="Amount">More than 0.</param>
    /// <param name="Colour">How many snapshots of each initiator the sender had recorded.</param>
    [MemoryPackable]
    public sealed partial record Transfer(long Amount, Map<NodeId, int> Colour) : ColouredMessage
    {
        public override string ToString() => Colour.IsEmpty ? $"{Amount}" : $"{Amount} {Colour}";
    }

    /// <summary>The sender has recorded its state.</summary>
    /// <param name="Snapshot">For which snapshot.</param>
    /// <param name="Sent">How many white transfers it sent on this channel.</param>
    [MemoryPackable]
    public sealed partial record Marker(SnapshotId Snapshot, long Sent) : ColouredMessage
    {
        public override string ToString() => Sent == 0 ? $"marker {Snapshot}" : $"marker {Snapshot} after {Sent}";
    }
}
