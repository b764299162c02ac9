using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary><c>link</c>: what happens to messages between nodes.</summary>
internal sealed class LinkPalette(
    NodeSurvey survey, NodeClient client, FaultPlans faults, FaultStriker striker, Action<LinkRule> requirePossible)
{
    /// <summary>Says which messages the rules affect.</summary>
    public required string Summary { get; init; }

    /// <summary>Whether <c>link show</c> counts the damaged frames that nodes refused.</summary>
    public bool ShowsDamagedFrames { get; init; } = true;

    public Palette Palette => new("link", Summary,
    [
        .. LinkSyntax.All.Select(Rule),
        LinkSyntax.Show with { Handler = Show },
        LinkSyntax.Clear with { Handler = Clear },
    ]);

    private Command Rule(LinkSyntax syntax) =>
        syntax.Command with { Handler = (c, stopped) => Add(c, syntax, stopped) };

    private async Task Add(CommandContext c, LinkSyntax syntax, CancellationToken stopped)
    {
        var rule = syntax.Read(c, Random.Shared.Next(1, 1_000_000));
        requirePossible(rule);
        string? full = null;
        var (plan, missing) = await faults.Change($"link {rule.Verb()}", plan =>
        {
            if (plan.Links.Count(one => !striker.Rules.Contains(one.Id)) >= LinkRule.MostRules)
            {
                full = LinkSyntax.TooMany;
                return plan;
            }

            rule = rule with { Id = faults.NextRule(plan) };
            return plan with { Links = plan.Links.Add(rule) };
        }, stopped).ConfigureAwait(false);
        if (full is not null)
        {
            throw new CommandFailed(full);
        }

        c.Line(LinkSyntax.Added(rule));
        PartitionPalette.Tell(c, missing);
    }

    private async Task Show(CommandContext c, CancellationToken stopped)
    {
        var plan = faults.Current;
        var answers = await survey.AskAll(client.LinkFaults, stopped).ConfigureAwait(false);
        var counts = answers.SelectMany(answer => answer.Answer?.Rules ?? []).ToLookup(count => count.Rule);
        c.Table(
            [.. LinkSyntax.Columns, Column.Right("seen"), Column.Right("hit")],
            plan.Links.Select(Cell[] (rule) =>
                [.. LinkSyntax.RowOf(rule), counts[rule.Id].Sum(count => count.Seen), counts[rule.Id].Sum(count => count.Hit)]));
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
        var before = faults.Current.Links;
        var id = LinkSyntax.IdToClear(c, before);
        var left = 0;
        var (_, missing) = await faults.Change($"link clear {id}".Trim(), plan =>
        {
            before = plan.Links;
            plan = plan with { Links = [.. plan.Links.Where(rule => id is not null && rule.Id != id)] };
            left = plan.Links.Count;
            return plan;
        }, stopped).ConfigureAwait(false);
        c.Say(Cell.Good(LinkSyntax.Cleared([.. before.Select(rule => rule.Id)], id, left)));
        PartitionPalette.Tell(c, missing);
    }
}
