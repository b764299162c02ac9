using ActorLab.Core;

namespace ActorLab.Simulation;

/// <summary>How much a schedule holds; clocks that are off from the start count as faults.</summary>
public readonly record struct ScheduleSize(int Operations, int Faults, int Messages, TimeSpan Length)
{
    /// <summary>How many of the messages are second arrivals.</summary>
    public int Repeats { get; init; }

    /// <summary>Whether all messages that are not counted here are lost.</summary>
    public bool OthersAreLost { get; init; }

    public override string ToString() => FormattableString.Invariant(
        $"{Words(Operations, Faults, Messages - Repeats, Repeats, OthersAreLost)} in {Length.TotalSeconds:0.000} s");

    /// <summary>The counts in words. It never says "0 faults" if messages are lost or arrive twice.</summary>
    internal static string Words(int operations, int faults, int messages, int repeats, bool othersAreLost) => string.Join(", ", new[]
    {
        Counted.Of(operations, "operation"),
        faults > 0 || (repeats == 0 && !othersAreLost) ? Counted.Of(faults, "fault") : null,
        messages == 0 && repeats > 0 && !othersAreLost
            ? null // a reliable network's messages are not counted
            : $"{Counted.Of(messages, "message")}{(!othersAreLost ? "" : messages == 1 ? " that arrives" : " that arrive")}",
        repeats == 0 ? null : messages == 0 ? $"{Counted.Of(repeats, "message")} twice" : $"{repeats} of them twice",
    }.OfType<string>());
}
