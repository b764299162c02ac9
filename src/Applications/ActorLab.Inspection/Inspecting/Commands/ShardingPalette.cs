using ActorLab.Agent;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Inspection;

/// <summary>
/// <c>cluster-sharding</c>: what each node really hosts. It does not ask the coordinator, so it works during a partition.
/// </summary>
public sealed class ShardingPalette(IAkkaSurvey akka)
{
    public static readonly Parameter Region = Parameter.Text("region", "a name from show-regions", 200).Short('r');

    public Palette Palette => new("cluster-sharding", "Akka.Cluster.Sharding: regions, shards and entities.",
    [
        FaultSyntax.Reading("cluster-sharding show-regions", "Lists the shard regions of all nodes.") with { Handler = ShowRegions },
        FaultSyntax.Reading(
            "cluster-sharding region-stats entities", "Shows where each shard of a region lives, and how many entities it has.", Region)
            with { Handler = ShowShards },
        FaultSyntax.Reading(
            "cluster-sharding show-entities entities", "Lists the live entities of a region, up to 10,000 of each shard.", Region)
            with { Handler = ShowEntities },
    ]);

    private async Task ShowRegions(CommandContext c, CancellationToken stopped)
    {
        var regions = await Regions(c, null, stopped).ConfigureAwait(false);
        c.Table(["region", "node", Column.Right("shards"), Column.Right("entities")], regions.Select(one => new Cell[]
        {
            Cell.Strong(one.Region.Name), one.Node, one.Region.Shards.Count, one.Region.Shards.Sum(shard => shard.Entities),
        }));
    }

    private async Task ShowShards(CommandContext c, CancellationToken stopped) => c.Table(
        ["shard", "node", Column.Right("entities")],
        (await Shards(c, stopped).ConfigureAwait(false)).Select(one => new Cell[] { one.Shard.Id, one.Node, one.Shard.Entities }));

    private async Task ShowEntities(CommandContext c, CancellationToken stopped) => c.Table(
        ["entity", "shard", "lives on"],
        (await Shards(c, stopped).ConfigureAwait(false))
            .SelectMany(one => one.Shard.Names, (one, name) => (Name: name, one.Node, one.Shard.Id))
            .GroupBy(one => one.Name).OrderBy(same => same.Key, StringComparer.Ordinal).Select(same => new Cell[]
            {
                same.Key, string.Join(" and ", same.Select(one => one.Id).Distinct()),
                new(string.Join(" and ", same.Select(one => one.Node)), same.Count() == 1 ? Tone.Good : Tone.Bad),
            }));

    private async Task<List<(string Node, RegionLine Region)>> Regions(CommandContext c, string? listed, CancellationToken stopped)
    {
        var question = $"placement?region={Uri.EscapeDataString(listed ?? "")}";
        var regions = (await akka.AskAll<Agent.Placement>(c, question, stopped).ConfigureAwait(false))
            .SelectMany(one => one.Answer.Regions, (one, region) => (one.Node, Region: region))
            .OrderBy(one => one.Region.Name, StringComparer.Ordinal).ToList();
        return regions.Count > 0 ? regions : throw new CommandFailed("No node has a shard region.");
    }

    private async Task<IEnumerable<(string Node, ShardLine Shard)>> Shards(CommandContext c, CancellationToken stopped)
    {
        var name = c.Text("region");
        var regions = await Regions(c, c.Text("region"), stopped).ConfigureAwait(false);
        return regions.Exists(one => one.Region.Name == name)
            ? regions.Where(one => one.Region.Name == name).SelectMany(one => one.Region.Shards, (one, shard) => (one.Node, Shard: shard))
                .OrderBy(one => one.Shard.Id.Length).ThenBy(one => one.Shard.Id, StringComparer.Ordinal)
            : throw new BadInput(Suggest.Unknown("region", name, regions.Select(one => one.Region.Name).Distinct()));
    }
}
