using ActorLab.Core;
using MemoryPack;

namespace ActorLab.Algorithms.ChandyLamport;

/// <summary>What one process records: its own state, and that of each channel that comes in.</summary>
/// <param name="State">The balance.</param>
/// <param name="Channels">The messages on their way, in order, by sender; a channel without any is not in the map.</param>
/// <param name="Open">The channels whose state is still being recorded.</param>
[MemoryPackable]
public sealed partial record LocalSnapshot(long State, Map<NodeId, Seq<long>> Channels, Set<NodeId> Open)
{
    public static LocalSnapshot Begin(long state, Set<NodeId> open) => new(state, default, open);

    public bool IsComplete => Open.IsEmpty;

    public long InFlight => Channels.Values.Sum(channel => channel.Sum());

    /// <summary>The state of a channel is known.</summary>
    public LocalSnapshot Close(NodeId channel) => this with { Open = Open.Remove(channel) };

    public LocalSnapshot Record(NodeId channel, long amount) =>
        this with { Channels = Channels.Set(channel, Channels.FindOr(channel, []).Add(amount)) };
}

/// <summary>A global state as it was recorded, or the parts of it that are in.</summary>
/// <param name="Id">Which.</param>
/// <param name="Parts">By process.</param>
[MemoryPackable]
public sealed partial record GlobalSnapshot(SnapshotId Id, Map<NodeId, LocalSnapshot> Parts)
{
    /// <summary>All the money of the recorded state.</summary>
    public long Total => InAccounts + InFlight;

    public long InAccounts => Parts.Values.Sum(part => part.State);

    public long InFlight => Parts.Values.Sum(part => part.InFlight);
}

/// <summary>What an account says of itself.</summary>
/// <param name="Balance">Now.</param>
/// <param name="Snapshots">The complete ones that were begun here, as far as they are kept.</param>
public sealed record AccountStatement(long Balance, Seq<GlobalSnapshot> Snapshots);
