using ActorLab.Algorithms.ChandyLamport;
using ActorLab.Core;
using MemoryPack;

namespace ActorLab.Algorithms.Termination;

/// <summary>What users can ask of a worker, in addition to what they can ask of an account.</summary>
/// <param name="Operation">The number under which the worker reports.</param>
[MemoryPackable]
[MemoryPackUnion(8, typeof(Work))]
[MemoryPackUnion(9, typeof(Detect))]
public abstract partial record WorkCommand(long Operation) : ISharedMessage
{
    /// <summary>Take on more tasks.</summary>
    [MemoryPackable]
    public sealed partial record Work(long Operation, long Tasks) : WorkCommand(Operation);

    /// <summary>Answer when all work is done.</summary>
    [MemoryPackable]
    public sealed partial record Detect(long Operation) : WorkCommand(Operation);
}

/// <summary>The answer to <see cref="WorkCommand.Detect"/>.</summary>
/// <param name="By">The snapshot that found no work.</param>
/// <param name="Looks">How many snapshots it took after the user asked.</param>
public sealed record WorkDone(SnapshotId By, int Looks);
