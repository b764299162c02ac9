namespace Own.Algorithm1;

/// <summary>What a user asks of a client: get the lock, work for a moment, and release it.</summary>
public sealed record Take;

/// <summary>What the roles tell each other. The lab derives the codec from these declarations.</summary>
public abstract record Message;

public sealed record Acquire(long Request) : Message;

public sealed record Granted(long Request) : Message;

public sealed record Release(long Request) : Message;
