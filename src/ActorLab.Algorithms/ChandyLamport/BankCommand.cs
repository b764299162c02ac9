using ActorLab.Core;
using MemoryPack;

namespace ActorLab.Algorithms.ChandyLamport;

/// <summary>What users can ask of an account.</summary>
[MemoryPackable]
[MemoryPackUnion(0, typeof(Send))]
[MemoryPackUnion(1, typeof(Spend))]
[MemoryPackUnion(2, typeof(Take))]
[MemoryPackUnion(3, typeof(Load))]
[MemoryPackUnion(4, typeof(Show))]
public abstract partial record BankCommand
{
    /// <summary>Send money along a channel.</summary>
    [MemoryPackable]
    public sealed partial record Send(NodeId To, long Amount) : BankCommand;

    /// <summary>Use money up. Where money stands for work, that is work done.</summary>
    [MemoryPackable]
    public sealed partial record Spend(long Amount) : BankCommand;

    /// <summary>Record a global state.</summary>
    [MemoryPackable]
    public sealed partial record Take : BankCommand;

    /// <summary>Send money round by itself.</summary>
    /// <param name="Rate">So many transfers a second; 0 stops it.</param>
    [MemoryPackable]
    public sealed partial record Load(int Rate) : BankCommand;

    /// <summary>The balance, and the snapshots that were begun here.</summary>
    [MemoryPackable]
    public sealed partial record Show : BankCommand;
}
