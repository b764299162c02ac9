using ActorLab.Agent;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Inspection;

/// <summary><c>cluster-sharding follow-entity</c>: one entity's way over the nodes.</summary>
internal sealed class EntityCommand(IInspectedCluster cluster)
{
    public Command Command => new("follow-entity", "Shows where one entity lives, and where it has started, recovered and stopped.")
    {
        Parameters = [ShardingPalette.Region, Parameter.Text("entity", "a name from show-entities", 200).Short('e')],
        Example = "cluster-sharding follow-entity accounts account-7",
        OnlyReads = true,
        Handler = Follow,
    };

    private async Task Follow(CommandContext c, CancellationToken stopped)
    {
        var (region, entity) = (c.Text("region"), c.Text("entity"));
        var regions = ClusterCommands.Answering(await cluster.Look(stopped).ConfigureAwait(false))
            .SelectMany(node => node.Regions).Select(known => known.Name).Distinct().ToList();
        if (!regions.Contains(region))
        {
            throw new BadInput(Suggest.Unknown("region", region, regions));
        }

        var question = $"entity?region={Uri.EscapeDataString(region)}&id={Uri.EscapeDataString(entity)}";
        var reports = await cluster.AskAll<EntityReport>(c, question, stopped).ConfigureAwait(false);
        var now = reports.Max(report => report.Answer.At);
        if (reports.SelectMany(report => report.Answer.Steps).OrderBy(step => step.At).ToList() is [_, ..] steps)
        {
            c.Table([Column.Right("ago"), "node", "shard", "what", Column.Right("at event")], steps.Select(step => new Cell[]
            {
                Phrases.Seconds((now - step.At) / 1_000), Cell.Strong(step.Node), step.Shard, step.Kind, $"{step.LastEvent}",
            }));
        }

        var homes = reports.FindAll(report => report.Answer.Path is not null);
        foreach (var (node, report) in homes)
        {
            var progress = report.LastEvent is { } last ? $", and is {(report.IsRecovering ? "recovering, " : "")}at event {last}" : "";
            c.Line($"{entity} lives on {node} as {report.Path}{progress}.", homes.Count == 1 ? Tone.Good : Tone.Bad);
        }

        if (homes.Count == 0)
        {
            c.Line($"{entity} lives on no node that answers. An entity starts when a message reaches it.");
        }
    }
}
