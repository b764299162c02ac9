using System.Globalization;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary><c>link</c>: what happens to messages between nodes.</summary>
internal sealed class LinkPalette(
    NodeSurvey survey, NodeClient client, FaultPlans faults, FaultStriker striker, Action<LinkRule> requirePossible)
{
    private static readonly TimeSpan UsualWindow = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan LeastTime = TimeSpan.FromMilliseconds(1);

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

    /// <summary>Says which messages the rules affect.</summary>
    public required string Summary { get; init; }

    /// <summary>Whether <c>link show</c> counts the damaged frames that nodes refused.</summary>
    public bool ShowsDamagedFrames { get; init; } = true;

    public Palette Palette => new("link", Summary,
    [
        Rule("drop", "Messages vanish.", "drop --from=n1 --to=n2 --probability=0.1", [], _ => new LinkRule.Drop()),
        Rule("delay", "Delays messages without reordering them.", "delay 50ms --jitter=20ms --message=AppendEntries",
            [
                Parameter.Duration("by", "the delay").Between(LeastTime, LinkRule.LongestDelay),
                Parameter.Duration("jitter", "the maximum random deviation").AsSwitch().Between(TimeSpan.Zero, LinkRule.LongestDelay),
            ],
            c => new LinkRule.Delay { By = c.Duration("by"), Jitter = c.DurationOrNull("jitter") ?? TimeSpan.Zero }),
        Rule("duplicate", "Messages arrive twice.", "duplicate --probability=0.2", [], _ => new LinkRule.Duplicate()),
        Rule("reorder", "Holds each message for a random time, so that messages overtake each other.",
            "reorder --window=100ms --probability=0.3",
            [Parameter.Duration("window", "the longest hold").AsSwitch().Between(LeastTime, LinkRule.LongestDelay).Or(UsualWindow)],
            c => new LinkRule.Reorder { Within = c.Duration("window") }),
        Rule("corrupt", "Bytes of messages change on the way; the receiver's checksum shows it, and the message is dropped.",
            "corrupt --to=n3 --probability=0.05", [], _ => new LinkRule.Corrupt()),
        Rule("bandwidth", "Limits the bandwidth of a link.", "bandwidth 100000 --from=n1",
            [Parameter.Integer("bytes", "bytes per second").Between(1, LinkRule.MostBandwidth)],
            c => new LinkRule.Bandwidth { BytesPerSecond = (int)c.Integer("bytes") }),
        new Command("show", "The rules in force, and what they did, as the nodes observed it.")
        {
            Example = "link show",
            Handler = Show,
        },
        new Command("clear", "Removes one rule or all; held messages are sent at once.")
        {
            Parameters = [Parameter.Text("id", "an id from link show; all rules if omitted", 40).Optional()],
            Example = "link clear l1",
            Handler = Clear,
        },
    ]);

    private Command Rule(
        string name, string description, string example, IReadOnlyList<Parameter> own, Func<CommandContext, LinkRule> make) =>
        new(name, description)
        {
            Parameters = [.. own, .. Common],
            Example = $"link {example}",
            Handler = (c, stopped) => Add(c, make(c), stopped),
        };

    private async Task Add(CommandContext c, LinkRule rule, CancellationToken stopped)
    {
        rule = rule with
        {
            From = Node(c.NodeOrNull("from")),
            To = Node(c.NodeOrNull("to")),
            BothWays = c.Flag("both-ways"),
            Scenario = c.TextOrNull("scenario"),
            Message = c.TextOrNull("message"),
            Probability = c.Number("probability"),
            Limit = c.IntegerOrNull("count"),
            Seed = c.IntegerOrNull("seed") ?? Random.Shared.Next(1, 1_000_000),
        };
        if (rule.Mistake() is { } mistake)
        {
            throw new BadInput($"The rule is invalid: {mistake}");
        }

        requirePossible(rule);
        string? full = null;
        var (plan, missing) = await faults.Change($"link {rule.Verb()}", plan =>
        {
            if (plan.Links.Count(one => !striker.Rules.Contains(one.Id)) >= LinkRule.MostRules)
            {
                full = $"{LinkRule.MostRules} rules are in force, and no more are allowed: link clear ID removes one.";
                return plan;
            }

            rule = rule with { Id = faults.NextRule(plan) };
            return plan with { Links = plan.Links.Add(rule) };
        }, stopped).ConfigureAwait(false);
        if (full is not null)
        {
            throw new CommandFailed(full);
        }

        c.Line($"{rule}, seed {rule.Seed.ToString(CultureInfo.InvariantCulture)}");
        PartitionPalette.Tell(c, missing);
    }

    private async Task Show(CommandContext c, CancellationToken stopped)
    {
        var plan = faults.Current;
        var answers = await survey.AskAll(client.LinkFaults, stopped).ConfigureAwait(false);
        var counts = answers.SelectMany(answer => answer.Answer?.Rules ?? []).ToLookup(count => count.Rule);
        c.Table(
            ["rule", "does", "of", "from", "to", Column.Right("probability"), Column.Right("at most"), Column.Right("seed"), Column.Right("seen"), Column.Right("hit")],
            plan.Links.Select(rule => new Cell[]
            {
                Cell.Strong(rule.Id),
                rule.Verb(),
                $"{rule.Message ?? "messages"}{(rule.Scenario is null ? "" : $" of {rule.Scenario}")}",
                rule.From?.Name ?? "all",
                $"{rule.To?.Name ?? "all"}{(rule.BothWays ? " and back" : "")}",
                rule.Probability.ToString(CultureInfo.InvariantCulture),
                rule.Limit is { } limit ? limit : "",
                rule.Seed,
                counts[rule.Id].Sum(count => count.Seen),
                counts[rule.Id].Sum(count => count.Hit),
            }));
        if (!plan.Messages.IsEmpty)
        {
            var rates = answers.SelectMany(answer => answer.Answer?.Rules ?? []).Where(count => count.Rule.StartsWith("messages.", StringComparison.Ordinal));
            c.Line($"rates of a fault plan: {string.Join(", ", rates.GroupBy(count => count.Rule[9..]).Select(rate => $"{rate.Key} {rate.Sum(count => count.Hit)} of {rate.Sum(count => count.Seen)}"))}");
        }

        foreach (var (node, answer) in answers)
        {
            foreach (var line in answer?.Lines.Where(line => line.Waiting > 0 || line.NoRoom > 0) ?? [])
            {
                c.Line($"{line.From ?? node.Name}>{line.To}: {line.Waiting} messages are queued ({line.Bytes} bytes); {line.NoRoom} were dropped because the queue was full");
            }
        }

        var refused = answers.Where(answer => answer.Answer is { Refused: > 0 }).Select(answer => $"{answer.Node.Name} {answer.Answer!.Refused}").ToList();
        if (ShowsDamagedFrames)
        {
            c.Line($"damaged frames that nodes refused since they started: {(refused.Count == 0 ? "none" : string.Join(", ", refused))}");
        }

        PartitionPalette.Tell(
            c, [.. answers.Where(answer => answer.Answer is { } at && at.Version < plan.Version).Select(answer => answer.Node.Name)]);
    }

    private async Task Clear(CommandContext c, CancellationToken stopped)
    {
        var id = c.TextOrNull("id");
        var before = faults.Current.Links;
        if (id is not null && before.All(rule => rule.Id != id))
        {
            throw new BadInput(Suggest.Unknown("rule", id, before.Select(rule => rule.Id)));
        }

        var left = 0;
        var (_, missing) = await faults.Change($"link clear {id}".Trim(), plan =>
        {
            before = plan.Links;
            plan = plan with { Links = [.. plan.Links.Where(rule => id is not null && rule.Id != id)] };
            left = plan.Links.Count;
            return plan;
        }, stopped).ConfigureAwait(false);
        c.Say(Cell.Good(Cleared([.. before.Select(rule => rule.Id)], id, left)));
        PartitionPalette.Tell(c, missing);
    }

    /// <param name="before">The rules that were in force.</param>
    /// <param name="id">The one that was cleared; null for all.</param>
    /// <param name="left">How many are in force still.</param>
    internal static string Cleared(IReadOnlyList<string> before, string? id, int left) => before.Count switch
    {
        0 => "no rule was in force",
        > 1 when id is null => $"{before.Count} rules removed; none left",
        _ => $"{id ?? before[0]} removed; {(left == 0 ? "none" : left)} left",
    };

    private static NodeId? Node(string? name) => name is null ? null : new NodeId(name);
}
