using MemoryPack;

namespace ActorLab.Core.Entities;

/// <param name="Life">How often the region has booted.</param>
[MemoryPackable]
public sealed partial record RegionDisk(long Life);

/// <param name="Disk">The part that survives a crash. The entities' disks are in the journal.</param>
/// <param name="Slots">The entities that the region has heard of, by key.</param>
public sealed record RegionState<TState, TDisk, TMessage>(RegionDisk Disk, Map<string, Slot<TState, TDisk, TMessage>> Slots) : IOnDisk<RegionDisk>
    where TDisk : class
    where TMessage : class;

/// <summary>What a region knows about one entity.</summary>
/// <param name="Key">Its key.</param>
/// <param name="Owner">The latest owner that the journal has named.</param>
public sealed record Slot<TState, TDisk, TMessage>(string Key, Owner Owner)
    where TDisk : class
    where TMessage : class
{
    /// <summary>The entity, if it runs here.</summary>
    public Resident<TState, TDisk>? Resident { get; init; }

    /// <summary>The cluster's sharding still places the entity here, but another node has taken it over.</summary>
    public bool IsFenced { get; init; }

    /// <summary>A claim is unanswered.</summary>
    public bool IsClaiming { get; init; }

    /// <summary>A letter was forwarded, and the owner has been silent since.</summary>
    public bool AwaitsOwner { get; init; }

    /// <summary>Letters that wait for the answer to the claim.</summary>
    public Seq<Letter<TMessage>> Waiting { get; init; }

    /// <summary>The operations of users who wait for the entity to move here.</summary>
    public Seq<long> Moves { get; init; }
}

/// <summary>An entity in memory. It runs ahead of the journal, while its messages wait.</summary>
/// <param name="State">Its state.</param>
/// <param name="Version">The version of the last save that was sent.</param>
public sealed record Resident<TState, TDisk>(TState State, long Version)
    where TDisk : class
{
    /// <summary>The save that is unanswered; there is one at a time.</summary>
    public Save<TDisk>? Saving { get; init; }

    /// <summary>Messages that leave when that save is confirmed.</summary>
    public Seq<Effect.Send> Held { get; init; }

    /// <summary>Messages of later turns, which wait for the next save.</summary>
    public Seq<Effect.Send> Queued { get; init; }

    /// <summary>The disk has changed since the last save was sent.</summary>
    public bool IsDirty { get; init; }

    /// <summary>Its armed timers, which end when it leaves.</summary>
    public Set<string> Timers { get; init; }
}
