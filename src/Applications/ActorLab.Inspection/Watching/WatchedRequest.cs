namespace ActorLab.Inspection;

/// <summary>A user's request. Unless it has a key, it is counted but not checked.</summary>
/// <param name="Node">Where it is sent.</param>
/// <param name="Text">For people, such as <c>add account-3 5</c>.</param>
public sealed record WatchedRequest(string Node, string Text)
{
    /// <summary>What it asks for, without its arguments, such as <c>add account</c>.</summary>
    public required string Kind { get; init; }

    /// <summary>How long it keeps an actor busy on purpose, which is a fault like any other.</summary>
    public TimeSpan Stalls { get; init; }

    /// <summary>The counter or set that it adds to or reads.</summary>
    public string? Key { get; init; }

    public bool IsOfSet { get; init; }

    /// <summary>A positive amount, or a new element; null for a read.</summary>
    public long? Adds { get; init; }
}

/// <summary>A request that is under way, with its key's <see cref="KeyLedger.Acknowledged"/> at the time when it began.</summary>
public sealed record PendingRequest(WatchedRequest Request, long Began, long Acknowledged);
