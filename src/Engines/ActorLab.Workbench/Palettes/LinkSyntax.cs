using System.Globalization;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>A command of <c>link</c> that adds a rule, for real and simulated nodes alike.</summary>
public sealed class LinkSyntax(string example, string description, Parameter[] own, Func<CommandContext, LinkRule> make)
{
    private static readonly TimeSpan MinDelay = TimeSpan.FromMilliseconds(1);

    /// <summary>Which messages, how often: the same for all rules.</summary>
    private static readonly IReadOnlyList<Parameter> Common =
    [
        Parameter.Node("from", "the sender's node; all if omitted").AsSwitch(),
        Parameter.Node("to", "the receiver's node; all if omitted").AsSwitch(),
        Parameter.Flag("both-ways", "the other direction as well"),
        Parameter.Text("scenario", "the scenario to affect, such as raft; all if omitted", 100).AsSwitch(),
        Parameter.Text("message", "the message type, such as AppendEntries; all if omitted", 100).AsSwitch(),
        Parameter.Number("probability", "the chance that a message is affected").AsSwitch().Above(0, 1).Or("1"),
        Parameter.Integer("count", "affect at most this many messages on each one-way link").AsSwitch().Between(1, int.MaxValue),
        Parameter.Integer("seed", "decides which messages are affected; random and printed if omitted").AsSwitch(),
    ];

    public static LinkSyntax Drop => new("drop --from=n1 --to=n2 --probability=0.1", "Messages vanish.", [], _ => new LinkRule.Drop());

    public static LinkSyntax Delay => new(
        "delay 50ms --jitter=20ms", "Delays messages without reordering them.",
        [
            Parameter.Duration("by", "the delay").Between(MinDelay, LinkRule.LongestDelay),
            Parameter.Duration("jitter", "the maximum random deviation").AsSwitch().Between(TimeSpan.Zero, LinkRule.LongestDelay),
        ],
        c => new LinkRule.Delay { By = c.Duration("by"), Jitter = c.DurationOrNull("jitter") ?? TimeSpan.Zero });

    public static LinkSyntax Duplicate => new("duplicate --probability=0.2", "Messages arrive twice.", [], _ => new LinkRule.Duplicate());

    public static LinkSyntax Reorder => new(
        "reorder --window=100ms --probability=0.3", "Holds each message for a random time, so that messages overtake each other.",
        [Parameter.Duration("window", "the longest hold").AsSwitch().Between(MinDelay, LinkRule.LongestDelay).Or("50ms")],
        c => new LinkRule.Reorder { Within = c.Duration("window") });

    public static LinkSyntax Corrupt => new(
        "corrupt --to=n1 --probability=0.05",
        "Bytes of messages change on the way; the receiver's checksum shows it, and the message is dropped.",
        [], _ => new LinkRule.Corrupt());

    public static LinkSyntax Bandwidth => new(
        "bandwidth 100000 --from=n1", "Limits the bandwidth of a link.",
        [Parameter.Integer("bytes", "bytes per second").Between(1, LinkRule.MostBandwidth)],
        c => new LinkRule.Bandwidth { BytesPerSecond = (int)c.Integer("bytes") });

    public static LinkSyntax[] All => [Drop, Delay, Duplicate, Reorder, Corrupt, Bandwidth];

    public static Command Show => FaultSyntax.Reading("link show", "The rules in force and, on a cluster, what the nodes saw them do.");

    public static Column[] Columns =>
        ["rule", "does", "of", "from", "to", Column.Right("probability"), Column.Right("at most"), Column.Right("seed")];

    public static Command Clear => FaultSyntax.Of(
        "link clear l1", "Removes one rule or all; held messages are sent at once.",
        Parameter.Text("id", "an id from link show; all rules if omitted", 40).Optional());

    public static string TooMany => $"{LinkRule.MostRules} rules are in force, and no more are allowed: link clear ID removes one.";

    public Command Command => FaultSyntax.Of($"link {example}", description, [.. own, .. Common]);

    public static Cell[] RowOf(LinkRule rule) =>
    [
        Cell.Strong(rule.Id),
        rule.Verb(),
        $"{rule.Message ?? "messages"}{(rule.Scenario is null ? "" : $" of {rule.Scenario}")}",
        rule.From?.Name ?? "all",
        $"{rule.To?.Name ?? "all"}{(rule.BothWays ? " and back" : "")}",
        rule.Probability.ToString(CultureInfo.InvariantCulture),
        rule.Limit is { } limit ? limit : "",
        rule.Seed,
    ];

    public static string Added(LinkRule rule) => $"{rule}, seed {rule.Seed.ToString(CultureInfo.InvariantCulture)}";

    /// <summary>The rule that <c>link clear</c> names; null for all.</summary>
    public static string? IdToClear(CommandContext c, Seq<LinkRule> rules)
    {
        var id = c.TextOrNull("id");
        return id is null || rules.Any(rule => rule.Id == id)
            ? id
            : throw new BadInput(Suggest.Unknown("rule", id, rules.Select(rule => rule.Id)));
    }

    /// <param name="before">The rules that were in force.</param>
    /// <param name="id">The one that was cleared; null for all.</param>
    /// <param name="left">How many are in force still.</param>
    public static string Cleared(IReadOnlyList<string> before, string? id, int left) => before.Count switch
    {
        0 => "no rule was in force",
        > 1 when id is null => $"{before.Count} rules removed; none left",
        _ => $"{id ?? before[0]} removed; {(left == 0 ? "none" : left)} left",
    };

    /// <summary>The rule that the arguments describe. It has no id yet.</summary>
    public LinkRule Read(CommandContext c, long defaultSeed)
    {
        var rule = make(c) with
        {
            From = Node(c.NodeOrNull("from")),
            To = Node(c.NodeOrNull("to")),
            BothWays = c.Flag("both-ways"),
            Scenario = c.TextOrNull("scenario"),
            Message = c.TextOrNull("message"),
            Probability = c.Number("probability"),
            Limit = c.IntegerOrNull("count"),
            Seed = c.IntegerOrNull("seed") ?? defaultSeed,
        };
        return rule.Mistake() is { } mistake ? throw new BadInput($"The rule is invalid: {mistake}") : rule;
    }

    private static NodeId? Node(string? name) => name is null ? null : new NodeId(name);
}
