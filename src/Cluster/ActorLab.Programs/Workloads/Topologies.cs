using System.Text.Json.Nodes;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Programs;

/// <summary>The neighbours that <c>broadcast</c> suggests. The network does not enforce them.</summary>
internal static class Topologies
{
    /// <summary>From a node's place and the number of nodes to its neighbours' places. Those out of range are dropped.</summary>
    private static readonly OrderedDictionary<string, Func<int, int, IEnumerable<int>>> Known = new()
    {
        ["grid"] = Grid,
        ["line"] = (i, _) => [i - 1, i + 1],
        ["total"] = (i, count) => Enumerable.Range(0, count).Where(other => other != i),
        ["tree"] = (i, _) => Tree(i, 2),
        ["tree2"] = (i, _) => Tree(i, 2),
        ["tree3"] = (i, _) => Tree(i, 3),
        ["tree4"] = (i, _) => Tree(i, 4),
    };

    public static IEnumerable<string> Names => Known.Keys;

    /// <exception cref="BadInput">There is no such topology.</exception>
    public static JsonObject Of(string name, Seq<NodeId> nodes)
    {
        var neighbours = Known.GetValueOrDefault(name) ?? throw new BadInput(Suggest.Unknown("topology", name, Names));
        return new(nodes.Select((node, i) => KeyValuePair.Create<string, JsonNode?>(
            node.Name,
            new JsonArray([.. neighbours(i, nodes.Count).Where(at => at >= 0 && at < nodes.Count)
                .Select(at => (JsonNode)nodes[at].Name)]))));
    }

    private static IEnumerable<int> Grid(int i, int count)
    {
        var side = (int)Math.Ceiling(Math.Sqrt(count));
        return [i + side, i - side, i % side < side - 1 ? i + 1 : -1, i % side > 0 ? i - 1 : -1];
    }

    private static IEnumerable<int> Tree(int i, int children) =>
        [i > 0 ? (i - 1) / children : -1, .. Enumerable.Range((i * children) + 1, children)];
}
