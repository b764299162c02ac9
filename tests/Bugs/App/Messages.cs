namespace Bugs;

/// <summary>A message for the entity with this key.</summary>
public interface IHasKey
{
    string Key { get; }
}

/// <summary>Answered with <see cref="Added"/>.</summary>
public sealed record Add(string Key, long Item) : IHasKey;

public sealed record Added(long Item);

/// <summary>Answered with <see cref="Items"/>.</summary>
public sealed record Read(string Key) : IHasKey;

/// <summary>Answered with the <see cref="Items"/> that this node's replica should have, and lacks.</summary>
public sealed record ListMissing;

public sealed record Items(long[] All);

/// <summary>Stored before a read is answered. The journal refuses it if a second instance of the actor has written meanwhile.</summary>
public sealed record Fence;

/// <summary>Stops an entity. Unlike a PoisonPill, it waits for the commands before it.</summary>
public sealed record Close;
