using System.Globalization;
using System.Text.Json.Nodes;
using ActorLab.Core;
using static ActorLab.Cluster.Crdt.CrdtUpdate;

namespace ActorLab.Cluster.Crdt;

/// <summary>The cluster's commands for a <see cref="Gossiper"/>. It holds one object of each type, which answers to any name.</summary>
internal static class CrdtOperations
{
    public const int MaxBytes = 1_000;
    public const long MaxAdded = 1_000_000_000_000;

    private const string Show = "show";

    public static Seq<OperationKind> All { get; } =
    [
        Of("set", "An ORSet.", ["add", "remove"], "cart", [Text("element", "milk")],
            (verb, given) => verb == "add" ? new Add(given("element")) : new Remove(given("element")), value => ListOf(value.Set)),
        Of("counter", "A PNCounter.", ["add"], "likes", [Amount(-MaxAdded)],
            (_, given) => new Count(long.Parse(given("by"), CultureInfo.InvariantCulture)), value => value.Counter),
        Of("gcounter", "A GCounter.", ["add"], "visits", [Amount(1)],
            (_, given) => new Grow(long.Parse(given("by"), CultureInfo.InvariantCulture)), value => value.Grows),
        Of("register", "An LWWRegister.", ["put"], "title", [Text("value", "hello")],
            (_, given) => new Write(given("value")), value => value.Register),
        Of("map", "An LWWDictionary.", ["put", "remove"], "phones", [Text("key", "ann"), Text("value", "123")],
            (verb, given) => verb == "put" ? new Put(given("key"), given("value")) : new Delete(given("key")),
            value => ObjectOf(value.Map, text => text)),
        Of("multimap", "An ORMultiValueDictionary.", ["add", "remove"], "tags", [Text("key", "post"), Text("element", "red")],
            (verb, given) => verb == "add" ? new AddTo(given("key"), given("element")) : new RemoveKey(given("key")),
            value => ObjectOf(value.MultiMap, ListOf)),
    ];

    private static OperationKind Of(
        string type, string summary, string[] verbs, string exampleName, OperationParameter[] own,
        Func<string, Func<string, string>, CrdtUpdate> updateOf, Func<ReplicaValue, JsonNode?> valueOf)
    {
        var choices = $"{string.Join(", ", verbs)} or {Show}";
        Seq<OperationParameter> parameters =
        [
            new("verb", choices, 20, Example: verbs[0]),
            new("name", $"any name: a simulated replica has one {type}", 100, Example: exampleName),
            .. own,
        ];
        return new OperationKind(type, summary, parameters, Gossiper.RoleName, Build).Showing(
            state => valueOf(((GossiperState)state).Replica.Value)?.ToJsonString() ?? "(nothing)",
            onlyReads: given => given["verb"] == Show);

        CrdtUpdate Build(Map<string, string> given)
        {
            var verb = given["verb"];
            if (!verbs.Contains(verb))
            {
                throw new FormatException($"crdt {type} cannot {verb}: use {choices}.");
            }

            var unused = given.Keys.Except(["verb", "name"]).ToList();
            var update = updateOf(
                verb, name => unused.Remove(name) ? given[name] : throw new FormatException($"crdt {type} {verb} needs {name}."));
            return unused.Count == 0 ? update : throw new FormatException($"crdt {type} {verb} takes no {unused[0]}.");
        }
    }

    private static OperationParameter Text(string name, string example) =>
        new OperationParameter(name, "any text", MaxBytes, Optional: true, Example: example).Positional();

    private static OperationParameter Amount(long min) =>
        Text("by", "1") with { Summary = "how much", Range = (min, MaxAdded) };

    private static JsonArray ListOf(Set<string> elements) => new([.. elements.Select(element => (JsonNode)element)]);

    private static JsonObject ObjectOf<T>(Map<string, T> map, Func<T, JsonNode?> convert) =>
        new(map.Select(pair => KeyValuePair.Create(pair.Key, convert(pair.Value))));
}
