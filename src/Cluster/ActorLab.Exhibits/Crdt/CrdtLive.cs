using System.Text.Json.Nodes;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Cluster.Crdt;

/// <summary>The replicas on the live page.</summary>
public static class CrdtLive
{
    private const int MaxValues = 8;

    public static LiveForm Form { get; } = new()
    {
        Describe = value => value is ReplicaValue ? "done" : null,
        Legend = $"The first {MaxValues} values of each replica. Differences are underlined. Akka's gossip is not drawn.",
        Rate = 5,
    };

    public static async Task<Seq<StateRow>> Rows(LabNode node, HostedScenario running)
    {
        var store = new CrdtStore(node.System, running.Plan.Start, node.Nodes);
        var rows = Seq<StateRow>.Empty;
        foreach (var (type, name) in (await store.Names().ConfigureAwait(false)).Take(MaxValues))
        {
            var value = (await store.Read(type, name, null, null).ConfigureAwait(false)).Value;
            IEnumerable<string> parts = value switch
            {
                JsonArray items => items.Select(Text),
                JsonObject map => map.Select(pair => $"{pair.Key}: {Text(pair.Value)}"),
                _ => [Text(value)],
            };
            rows = rows.Add(new StateRow($"{type} {name}", [.. parts.Select(part => new StateCell(part))]) { ShouldAgree = true });
        }

        return rows;
    }

    public static string Text(JsonNode? value) => value is JsonValue ? value.ToString() : value?.ToJsonString(OutputJson.RequestOptions) ?? "nothing";
}
