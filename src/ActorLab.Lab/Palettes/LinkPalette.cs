using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary><c>link</c>: what happens to messages between nodes.</summary>
internal sealed class LinkPalette(NodeSurvey survey, NodeClient client, FaultPlans faults, NetworkFaultCommands network)
{
    /// <summary>Says which messages the rules affect.</summary>
    public required string Summary { get; init; }

    public LinkSyntax[] Rules { get; init; } = LinkSyntax.All;

    /// <summary>Whether <c>link show</c> counts the damaged frames that nodes refused.</summary>
    public bool ShowsDamagedFrames { get; init; } = true;

    public Palette Palette => new("link", Summary,
    [
        .. Rules.Select(network.Adding),
        LinkSyntax.Show with { Handler = Show },
        network.Clear,
    ]);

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

        Injected.WarnOf(
            c, [.. answers.Where(answer => answer.Answer is { } at && at.Version < plan.Version).Select(answer => answer.Node.Name)]);
    }
}
