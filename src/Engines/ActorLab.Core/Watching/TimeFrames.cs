namespace ActorLab.Core;

/// <summary>A scenario whose time is held or simulated. Times are microseconds of that time, and the oldest step comes first.</summary>
public sealed record TimeFrame(long Now, Cached<FlightFrame>[] Flights, TimerFrame[] Timers, Cached<StepFrame>[] Steps)
{
    /// <summary>How many times slower than real time it passes on a lab; null while it is paused.</summary>
    public int? Slow { get; init; }

    /// <summary>What a lab will pause at.</summary>
    public string? Until { get; init; }

    /// <summary>The number of a lab's last step.</summary>
    public long? LastStep { get; init; }
}

/// <summary>A message under way. If it is never due, it waits for the reader. Only a lab fills the last four parameters.</summary>
public sealed record FlightFrame(
    long Id, MessageFrame Message, long Left, long? Due, NodeId? From = null, NodeId? To = null, bool? IsOnLink = null, bool? IsLost = null)
{
    /// <summary>Whether it has yet to leave, because its sender's disk is not safe.</summary>
    public bool WaitsForDisk { get; init; }

    /// <summary>Those of <c>time</c> that apply to it; null on a lab.</summary>
    public string[]? Commands { get; init; }
}

/// <summary>What a message says, and what a lab's link rules do to it.</summary>
public sealed record MessageFrame(
    SenderFrame Key, string To, string Name, string? Label, string Text, bool IsLie, string? LostTo = null, long? Delay = null,
    bool? Overtakes = null);

/// <summary>The sender's address, and on a lab its number for the message.</summary>
public sealed record SenderFrame(string From, long? Number = null);

public sealed record TimerFrame(string Role, string Name, long Due, long Length);

/// <summary>A past turn. In the browser it has the number and the label of its moment.</summary>
public sealed record StepFrame(long Number, long At, ToldTurn Turn, string? Label = null);
