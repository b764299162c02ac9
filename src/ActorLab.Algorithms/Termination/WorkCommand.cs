using ActorLab.Algorithms.ChandyLamport;
using MemoryPack;

namespace ActorLab.Algorithms.Termination;

/// <summary>What users can ask of a worker, in addition to what they can ask of an account.</summary>
[MemoryPackable]
[MemoryPackUnion(0, typeof(Work))]
[MemoryPackUnion(1, typeof(Detect))]
public abstract partial record WorkCommand
{
    /// <summary>Take on more tasks.</summary>
    [MemoryPackable]
    public sealed partial record Work(long Tasks) : WorkCommand;

    /// <summary>Answer when all work is done.</summary>
    [MemoryPackable]
    public sealed partial record Detect : WorkCommand;
}

/// <summary>The answer to <see cref="WorkCommand.Detect"/>.</summary>
/// <param name="By">The snapshot that found no work.</param>
/// <param name="Looks">How many snapshots it took after the user asked.</param>
public sealed record WorkDone(SnapshotId By, int Looks);
