using ActorLab.Algorithms.ChandyLamport;
using ActorLab.Algorithms.LaiYang;
using ActorLab.Algorithms.Termination;
using ActorLab.Core;
using MemoryPack;

namespace ActorLab.Algorithms.Released;

// The bank's records as the first release stored them. The names, types and order of their members identify that form: do not change them.
[MemoryPackable]
internal sealed partial record OldDisk(
    long Balance, int Rate, int Next, int Taken, Map<SnapshotId, OldPart> Parts, Map<SnapshotId, OldSnapshot> Collected, Ledger? Ledger, Watch? Watch);

[MemoryPackable]
internal sealed partial record OldPart(
    long State, Map<NodeId, Seq<long>> Channels, Set<NodeId> Open, Map<NodeId, long> Before, Map<NodeId, long> Sent, bool IsComplete, long InFlight);

[MemoryPackable]
internal sealed partial record OldSnapshot(SnapshotId Id, Map<NodeId, OldPart> Parts, long Total, long InAccounts, long InFlight);

[MemoryPackable]
[MemoryPackUnion(0, typeof(Transfer))]
[MemoryPackUnion(1, typeof(Marker))]
[MemoryPackUnion(2, typeof(Recorded))]
[MemoryPackUnion(3, typeof(Send))]
[MemoryPackUnion(4, typeof(Spend))]
[MemoryPackUnion(5, typeof(Take))]
[MemoryPackUnion(6, typeof(Load))]
[MemoryPackUnion(7, typeof(Show))]
[MemoryPackUnion(8, typeof(Work))]
[MemoryPackUnion(9, typeof(Detect))]
internal abstract partial record OldMessage
{
    [MemoryPackable]
    public sealed partial record Transfer(long Amount, Map<NodeId, int> Colour) : OldMessage;

    [MemoryPackable]
    public sealed partial record Marker(SnapshotId Snapshot, long Sent) : OldMessage;

    [MemoryPackable]
    public sealed partial record Recorded(SnapshotId Snapshot, OldPart Part) : OldMessage;

    [MemoryPackable]
    public sealed partial record Send(long Operation, NodeId To, long Amount) : OldMessage;

    [MemoryPackable]
    public sealed partial record Spend(long Operation, long Amount) : OldMessage;

    [MemoryPackable]
    public sealed partial record Take(long Operation) : OldMessage;

    [MemoryPackable]
    public sealed partial record Load(long Operation, int Rate) : OldMessage;

    [MemoryPackable]
    public sealed partial record Show(long Operation) : OldMessage;

    [MemoryPackable]
    public sealed partial record Work(long Operation, long Tasks) : OldMessage;

    [MemoryPackable]
    public sealed partial record Detect(long Operation) : OldMessage;
}
