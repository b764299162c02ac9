namespace ActorLab.Cluster;

/// <summary>Who moves a scenario's time. Times are microseconds since the Unix epoch, on the scenario's own clock.</summary>
/// <param name="IsHeld">The lab moves it, one event at a time. Otherwise it runs by itself.</param>
/// <param name="Lag">How far it is behind real time, from having been held.</param>
/// <param name="Shows">Where held time has got to, for a node that starts; null if the lab has not moved it yet.</param>
public sealed record TimePlan(bool IsHeld, long Lag, long? Shows = null)
{
    public static TimePlan Real { get; } = new(false, 0);
}

/// <summary>The body of <c>POST /scenarios/{scenario}/time</c>.</summary>
/// <param name="Now">Where the scenario's time is; 0 only to look.</param>
/// <param name="Move">What is to happen then.</param>
/// <param name="Awaited">Messages that were sent to this node. The answer waits a moment for them.</param>
public sealed record TimeCall(long Now, TimeMove? Move = null, IReadOnlyList<MessageKey>? Awaited = null);

public enum MoveKind
{
    Deliver,
    Drop,
    Duplicate,
    Expire,
}

/// <summary>Something that happens at a role, to a message or to a timer.</summary>
public sealed record TimeMove(MoveKind Kind, string Role, MessageKey? Message = null, string? Timer = null);

/// <summary>A message, by its sender and the number of its envelope. Its copies have the same key.</summary>
public sealed record MessageKey(string From, long Number)
{
    /// <summary>Reads a sender or a receiver, which may also be outside all nodes, or a node that has no roles.</summary>
    public static Address AddressOf(string text) => text == Address.Outside.ToString() ? Address.Outside
        : text.Contains('/', StringComparison.Ordinal) ? Address.Parse(text)
        : new Address(new NodeId(text), "");
}

/// <summary>A node's answer to a <see cref="TimeCall"/>.</summary>
/// <param name="Shows">Its clock.</param>
/// <param name="Refusal">Why the move was not made; null if it was.</param>
/// <param name="Held">The messages that wait for its roles, oldest first.</param>
/// <param name="Timers">The armed timers.</param>
/// <param name="Turns">Since its last answer.</param>
/// <param name="Sent">What these turns sent.</param>
public sealed record TimeView(
    long Shows, string? Refusal, IReadOnlyList<SlowMessage> Held, IReadOnlyList<ArmedTimer> Timers, IReadOnlyList<ToldTurn> Turns,
    IReadOnlyList<SlowMessage> Sent);

/// <summary>A message while time is held. Only its sender knows what the link did to it, and whether it is a lie.</summary>
public sealed record SlowMessage(MessageKey Key, string To, string Name, string Text)
{
    /// <summary>Why it will not arrive; null if it will.</summary>
    public string? LostTo { get; init; }

    /// <summary>What the rules of its link add to its way, in microseconds.</summary>
    public long Delay { get; init; }

    /// <summary>Whether it may arrive out of order.</summary>
    public bool Overtakes { get; init; }

    public bool IsLie { get; init; }

    /// <summary>What it says, in a few words; null if its algorithm has none for it.</summary>
    public string? Label { get; init; }
}

/// <summary>A timer that expires at <paramref name="Due"/>, after <paramref name="Length"/> microseconds in all.</summary>
public sealed record ArmedTimer(string Role, string Name, long Due, long Length);
