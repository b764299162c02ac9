using System.Text.Json.Serialization;
using MemoryPack;

namespace ActorLab.Core;

/// <summary>
/// A fault for messages between roles on different nodes. Every rule that matches a message is applied independently, and their
/// effects add up. If any of them drops the message, it is lost.
/// </summary>
[MemoryPackable]
[MemoryPackUnion(0, typeof(Drop))]
[MemoryPackUnion(1, typeof(Delay))]
[MemoryPackUnion(2, typeof(Duplicate))]
[MemoryPackUnion(3, typeof(Reorder))]
[MemoryPackUnion(4, typeof(Corrupt))]
[MemoryPackUnion(5, typeof(Bandwidth))]
[JsonPolymorphic(TypeDiscriminatorPropertyName = "do")]
[JsonDerivedType(typeof(Drop), "drop")]
[JsonDerivedType(typeof(Delay), "delay")]
[JsonDerivedType(typeof(Duplicate), "duplicate")]
[JsonDerivedType(typeof(Reorder), "reorder")]
[JsonDerivedType(typeof(Corrupt), "corrupt")]
[JsonDerivedType(typeof(Bandwidth), "bandwidth")]
public abstract partial record LinkRule
{
    /// <summary>The maximum number of rules in a list.</summary>
    public const int MostRules = 64;

    /// <summary>The highest bandwidth limit, in bytes a second.</summary>
    public const int MostBandwidth = 1_000_000_000;

    /// <summary>The longest that one rule holds a message back.</summary>
    public static readonly TimeSpan LongestDelay = TimeSpan.FromSeconds(60);

    private LinkRule()
    {
    }

    /// <summary>The rule's name, unique in its list: up to 40 letters, digits, dots, hyphens and underscores.</summary>
    public string Id { get; init; } = "";

    /// <summary>The sender's node; null for every node.</summary>
    public NodeId? From { get; init; }

    /// <summary>The receiver's node; null for every node.</summary>
    public NodeId? To { get; init; }

    /// <summary>Whether it also applies in the opposite direction.</summary>
    public bool BothWays { get; init; }

    /// <summary>The scenario whose messages it applies to; null for all scenarios.</summary>
    public string? Scenario { get; init; }

    /// <summary>Which messages, by the name of their type (see <see cref="MessageNames"/>); null for all.</summary>
    public string? Message { get; init; }

    /// <summary>The chance that a message is struck, more than 0 and at most 1.</summary>
    public double Probability { get; init; } = 1;

    /// <summary>The maximum number of messages struck in each direction of each link; null for no limit.</summary>
    public long? Limit { get; init; }

    /// <summary>Decides which messages are struck: the n-th that the rule sees on a link meets the same fate each time.</summary>
    public long Seed { get; init; }

    /// <summary>What it does to a message, for a sentence such as "l1 drops".</summary>
    public string Verb() => string.Concat(Words().Verb, Words().Amount);

    /// <summary>In a sentence, the messages stand between the two.</summary>
    private (string Verb, string Amount) Words() => this switch
    {
        Drop => ("drops", ""),
        Delay delay => ("delays", $" by {Text(delay.By)}{(delay.Jitter > TimeSpan.Zero ? $" ± {Text(delay.Jitter)}" : "")}"),
        Duplicate => ("duplicates", ""),
        Reorder reorder => ("reorders", $" within {Text(reorder.Within)}"),
        Corrupt => ("corrupts", ""),
        Bandwidth bandwidth => ("limits", FormattableString.Invariant($" to {bandwidth.BytesPerSecond} bytes/s")),
        _ => ("", ""),
    };

    /// <summary>The message is lost.</summary>
    [MemoryPackable]
    public sealed partial record Drop : LinkRule;

    /// <summary>The message arrives later. Messages stay in the order in which they were sent.</summary>
    [MemoryPackable]
    public sealed partial record Delay : LinkRule
    {
        /// <summary>The delay: above zero, and with the jitter at most <see cref="LongestDelay"/>.</summary>
        public TimeSpan By { get; init; }

        /// <summary>Each delay differs from <see cref="By"/> by a random time of up to this much. At most <see cref="By"/>.</summary>
        public TimeSpan Jitter { get; init; }

        /// <inheritdoc cref="MessageDelay.HasTail" />
        public bool HasTail { get; init; }
    }

    /// <summary>The message arrives twice.</summary>
    [MemoryPackable]
    public sealed partial record Duplicate : LinkRule;

    /// <summary>The message is held back on its own, so later ones can overtake it.</summary>
    [MemoryPackable]
    public sealed partial record Reorder : LinkRule
    {
        /// <summary>It is held back for a random time of up to this much.</summary>
        public TimeSpan Within { get; init; }
    }

    /// <summary>Bytes of the message change on the way. The receiver notices the wrong checksum and discards it.</summary>
    [MemoryPackable]
    public sealed partial record Corrupt : LinkRule;

    /// <summary>Messages pass one at a time, and each takes as long as its size needs at this bandwidth.</summary>
    [MemoryPackable]
    public sealed partial record Bandwidth : LinkRule
    {
        public int BytesPerSecond { get; init; }
    }

    /// <summary>Whether it applies to messages from one node to another.</summary>
    public bool Concerns(NodeId from, NodeId to) => Is(from, to) || (BothWays && Is(to, from));

    /// <summary>Whether it applies to a type of message in a scenario. A rule for <c>raft</c> also covers its mutants.</summary>
    public bool Concerns(string scenario, string message) => (Message is null || Message == message) && IsOf(scenario);

    /// <summary>Whether it applies to the messages of a scenario.</summary>
    public bool IsOf(string scenario) => Scenario is null || scenario == Scenario
        || (scenario.StartsWith(Scenario, StringComparison.Ordinal) && scenario.AsSpan(Scenario.Length) is [':', ..]);

    /// <summary>Why the rule is invalid, as a sentence; null if it is valid.</summary>
    public string? Mistake() => this switch
    {
        { Id.Length: > 40 } => "its id has more than 40 characters.",
        _ when Id.Any(c => !char.IsAsciiLetterOrDigit(c) && c is not ('-' or '.' or '_')) =>
            $"its id \"{Id}\" has characters other than letters, digits, dots, hyphens and underscores.",
        { From: { } from, To: { } to } when from == to => $"it targets messages from {from} to itself, which rules never affect.",
        { Probability: not (> 0 and <= 1) } =>
            FormattableString.Invariant($"its probability is {Probability}: write a number above 0, up to 1."),
        { Limit: < 1 } => FormattableString.Invariant($"its limit is {Limit}: write 1 or more, or leave it out."),
        Delay { By.Ticks: < 0 } delay => $"it delays by {delay.By}, a negative time.",
        Delay { Jitter.Ticks: < 0 } delay => $"its jitter is {delay.Jitter}, a negative time.",
        Delay delay when delay.Jitter > delay.By => $"its jitter {delay.Jitter} is more than the delay, {delay.By}: no message can come before it was sent.",
        Delay { By.Ticks: 0 } => "it has no delay: write \"by\", such as 00:00:00.05.",
        Delay delay when delay.By + delay.Jitter > LongestDelay => $"it delays by up to {delay.By + delay.Jitter}: at most {LongestDelay} are allowed.",
        Reorder { Within.Ticks: <= 0 } reorder => $"it reorders within {reorder.Within}: write a time above 0, such as 00:00:00.05.",
        Reorder reorder when reorder.Within > LongestDelay => $"it reorders within {reorder.Within}: at most {LongestDelay} are allowed.",
        Bandwidth { BytesPerSecond: not (>= 1 and <= MostBandwidth) } bandwidth =>
            FormattableString.Invariant($"its bytesPerSecond is {bandwidth.BytesPerSecond}: write 1 to {MostBandwidth}."),
        _ => null,
    };

    /// <summary>The rules that have the same effect as these rates.</summary>
    public static Seq<LinkRule> Of(MessageFaults faults)
    {
        var rules = new List<LinkRule>();
        Add(faults.Drop, new Drop { Id = "messages.drop" });
        Add(faults.Duplicate, new Duplicate { Id = "messages.duplicate" });
        Add(faults.Reorder, new Reorder { Id = "messages.reorder", Within = TimeSpan.FromMilliseconds(50) });
        Add(faults.Corrupt, new Corrupt { Id = "messages.corrupt" });
        if (faults.Delay is { Range.Most: > 0 } delay)
        {
            rules.Add(Between(delay.Range) with { Id = "messages.delay", HasTail = delay.HasTail });
        }

        return rules.ToSeq();

        void Add(double rate, LinkRule rule)
        {
            if (rate > 0)
            {
                rules.Add(rule with { Probability = rate });
            }
        }
    }

    /// <summary>A random delay within a range.</summary>
    public static Delay Between(Wait range) => new()
    {
        By = TimeSpan.FromMicroseconds(range.Least + range.Most) / 2,
        Jitter = TimeSpan.FromMicroseconds(range.Most - range.Least) / 2,
    };

    /// <summary>The rule in words, such as "drops AppendEntries of raft from n1 to n2 with probability 0.1, 5 at most".</summary>
    public sealed override string ToString()
    {
        var way = (From, To, BothWays) switch
        {
            (null, null, _) => "between all nodes",
            ({ } from, { } to, true) => $"between {from} and {to}",
            ({ } from, { } to, false) => $"from {from} to {to}",
            ({ } from, null, true) => $"from and to {from}",
            ({ } from, null, false) => $"from {from}",
            (null, { } to, true) => $"from and to {to}",
            (null, { } to, false) => $"to {to}",
        };
        return FormattableString.Invariant(
            $"{Id}: {Words().Verb} {Message ?? "messages"}{(Scenario is null ? "" : $" of {Scenario}")} {way}{Words().Amount}")
            + FormattableString.Invariant($"{(Probability < 1 ? $" with probability {Probability}" : "")}")
            + FormattableString.Invariant($"{(Limit is { } limit ? $", {limit} at most" : "")}");
    }

    private bool Is(NodeId from, NodeId to) => (From ?? from) == from && (To ?? to) == to;

    private static string Text(TimeSpan time) => FormattableString.Invariant($"{time.TotalMilliseconds:0.###} ms");
}
