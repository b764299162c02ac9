using MemoryPack;

namespace ActorLab.Core;

/// <summary>An extra delay that is added to a link's own.</summary>
/// <param name="Range">The range from which the delay is drawn.</param>
/// <param name="HasTail">
/// If false, the delay is uniform over the range. If true, each successive part of the range is half as likely as the one before, which
/// approximates an exponential distribution using only integers, so that every processor draws the same values.
/// </param>
[MemoryPackable]
public sealed partial record MessageDelay(Wait Range, bool HasTail = false);

/// <summary>
/// The faults of the messages on a link, as probabilities from 0 to 1. This is the older form in fault plans: hosts convert it to
/// <see cref="LinkRule"/>s, and new plans should use those directly.
/// </summary>
[MemoryPackable]
public sealed partial record MessageFaults
{
    public static readonly MessageFaults None = new();

    /// <summary>The probability, from 0 to 1, that a message is lost.</summary>
    public double Drop { get; init; }

    /// <summary>The probability, from 0 to 1, that a message arrives twice.</summary>
    public double Duplicate { get; init; }

    /// <summary>
    /// The probability, from 0 to 1, that a message may overtake others or be overtaken. All other messages stay in order.
    /// </summary>
    public double Reorder { get; init; }

    /// <summary>
    /// The probability, from 0 to 1, that a message is corrupted in transit. The receiving host detects this by checksum and discards it.
    /// </summary>
    public double Corrupt { get; init; }

    /// <summary>An extra delay for each message; null for none.</summary>
    public MessageDelay? Delay { get; init; }

    /// <summary>Validates the probabilities and the delay. Returns an error message, or null if they are valid.</summary>
    public string? Mistake()
    {
        foreach (var (name, rate) in (ReadOnlySpan<(string, double)>)[("drop", Drop), ("duplicate", Duplicate), ("reorder", Reorder), ("corrupt", Corrupt)])
        {
            if (!(rate is >= 0 and <= 1))
            {
                return FormattableString.Invariant($"{name}={rate} is not a rate: write a number from 0 to 1.");
            }
        }

        return Delay is { Range: { Least: < 0 } or { Most: < 0 } } || Delay?.Range.Least > Delay?.Range.Most
            ? $"a delay of {Delay.Range} is not a range of durations: write the smaller end first, from 0."
            : null;
    }
}

/// <summary>Which links have which message faults: the older form of <see cref="LinkRule"/>s for a link.</summary>
/// <param name="From">The sender's node; null for every node.</param>
/// <param name="To">The receiver's node; null for every node.</param>
/// <param name="Faults">The faults of the messages on those links.</param>
[MemoryPackable]
public sealed partial record LinkFaults(NodeId? From, NodeId? To, MessageFaults Faults)
{
    public bool Concerns(NodeId from, NodeId to) => (From ?? from) == from && (To ?? to) == to;

    /// <summary>Returns the faults of the first rule that matches a link, or <see cref="MessageFaults.None"/> if no rule does.</summary>
    public static MessageFaults Find(Seq<LinkFaults> rules, NodeId from, NodeId to)
    {
        foreach (var rule in rules)
        {
            if (rule.Concerns(from, to))
            {
                return rule.Faults;
            }
        }

        return MessageFaults.None;
    }
}
