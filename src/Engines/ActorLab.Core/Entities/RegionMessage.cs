using MemoryPack;

namespace ActorLab.Core.Entities;

/// <summary>Who may run an entity.</summary>
/// <param name="Epoch">Grows with every change of owner; 0 for an entity that nobody is known to own.</param>
/// <param name="Node">The owner's node.</param>
/// <param name="Life">Which boot of the region there: a region that crashed has to claim its entities again.</param>
[MemoryPackable]
public sealed partial record Owner(long Epoch, NodeId Node, long Life)
{
    public static readonly Owner Nobody = new(0, Address.Outside.Node, 0);

    public override string ToString() => Epoch == 0 ? "nobody" : $"{Node} in epoch {Epoch}";
}

/// <summary>What regions and the journal say to each other about one entity.</summary>
[MemoryPackable]
[MemoryPackUnion(0, typeof(Claim<>))]
[MemoryPackUnion(1, typeof(Owned<>))]
[MemoryPackUnion(2, typeof(Save<>))]
[MemoryPackUnion(3, typeof(Saved<>))]
[MemoryPackUnion(4, typeof(Alive<>))]
[MemoryPackUnion(5, typeof(Evicted<>))]
public abstract partial record RegionMessage<TDisk>
    where TDisk : class;

/// <summary>To the journal: make me the owner if the epoch is still <paramref name="After"/>. In any case, tell me who owns it.</summary>
[MemoryPackable]
public sealed partial record Claim<TDisk>(string Key, long After, long Life) : RegionMessage<TDisk>
    where TDisk : class;

/// <summary>From the journal: the current owner. Only the owner is sent the disk, which is null if it was never written.</summary>
[MemoryPackable]
public sealed partial record Owned<TDisk>(string Key, Owner Owner, long Version, TDisk? Disk) : RegionMessage<TDisk>
    where TDisk : class;

/// <summary>To the journal: store this disk if my epoch is the current one. With a null disk, only confirm the epoch.</summary>
[MemoryPackable]
public sealed partial record Save<TDisk>(string Key, long Epoch, long Version, TDisk? Disk) : RegionMessage<TDisk>
    where TDisk : class;

/// <summary>From the journal: that version is durable.</summary>
[MemoryPackable]
public sealed partial record Saved<TDisk>(string Key, long Epoch, long Version) : RegionMessage<TDisk>
    where TDisk : class;

/// <summary>From the owner to a region that forwarded a letter: there is no need to take over.</summary>
[MemoryPackable]
public sealed partial record Alive<TDisk>(string Key) : RegionMessage<TDisk>
    where TDisk : class;

/// <summary>From the cluster's sharding: the entity no longer lives on this node.</summary>
[MemoryPackable]
public sealed partial record Evicted<TDisk>(string Key) : RegionMessage<TDisk>
    where TDisk : class;

/// <summary>The protocol of letters, which all roles of a scenario with entities hear beside their own messages.</summary>
[MemoryPackable]
[MemoryPackUnion(Mail<object>.Tag, typeof(Letter<>))]
public abstract partial record Mail<TMessage> : ISharedMessage, ICarrier
    where TMessage : class
{
    internal const byte Tag = 240;

    object? ICarrier.Carried => ((Letter<TMessage>)this).Message;

    string ICarrier.OwnName => nameof(Letter<>);
}

/// <summary>A message from or to an entity.</summary>
/// <param name="From">The sender that the receiver sees.</param>
/// <param name="To">The receiver.</param>
/// <param name="Message">What it says.</param>
/// <param name="Epoch">The latest epoch known to the region that forwarded it. It grows with each hop, so no letter goes round in circles.</param>
[MemoryPackable]
public sealed partial record Letter<TMessage>(Address From, Address To, TMessage Message, long Epoch) : Mail<TMessage>
    where TMessage : class
{
    public override string ToString() => $"{Canonical.Text(Message)} {(EntityKind.IsEntity(To) ? $"for {To}" : $"from {From}")}";
}

/// <summary>A user's command to a region: move this entity to your node. The answer is its new <see cref="Owner"/>.</summary>
[MemoryPackable]
public sealed partial record MoveHere(string Key);
