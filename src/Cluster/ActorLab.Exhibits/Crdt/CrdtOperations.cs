using System.Globalization;
using System.Text.Json.Nodes;
using ActorLab.Core;
using static ActorLab.Cluster.Crdt.CrdtUpdate;

namespace ActorLab.Cluster.Crdt;

/// <summary>
/// The commands for the shared types, on a cluster and for a <see cref="Gossiper"/>. A gossiper holds one object of each type, which
/// answers to any name.
/// </summary>
internal static class CrdtOperations
{
    public const int MaxBytes = 1_000;
    public const long MaxAdded = 1_000_000_000_000;

    public const string Show = "show";

    private const string Levels = "local, a number such as 2, majority, all";

    public static Seq<OperationKind> All { get; } =
    [
        Of("set", "An ORSet; removing takes out what this replica has seen added.", ["add", "remove"], "cart", [Text("element", "milk")],
            (verb, given) => verb == "add" ? new Add(given("element")) : new Remove(given("element")), value => ListOf(value.Set)),
        Of("counter", "A PNCounter; add a negative number to subtract.", ["add"], "likes", [Amount],
            (_, given) => new Count(long.Parse(given("by"), CultureInfo.InvariantCulture)), value => value.Counter),
        Of("gcounter", "A GCounter, which only grows.", ["add"], "visits", [Amount],
            (_, given) => GrowthBy(long.Parse(given("by"), CultureInfo.InvariantCulture)), value => value.Grows),
        Of("register", "An LWWRegister: the last writer wins.", ["put"], "title", [Text("value", "hello")],
            (_, given) => new Write(given("value")), value => value.Register),
        Of("map", "An LWWDictionary.", ["put", "remove"], "phones", [Text("key", "ann"), Text("value", "123")],
            (verb, given) => verb == "put" ? new Put(given("key"), given("value")) : new Delete(given("key")),
            value => ObjectOf(value.Map, text => text)),
        Of("multimap", "An ORMultiValueDictionary: a set for each key.", ["add", "remove"], "tags",
            [Text("key", "post"), Text("element", "red")],
            (verb, given) => verb == "add" ? new AddTo(given("key"), given("element")) : new RemoveKey(given("key")),
            value => ObjectOf(value.MultiMap, ListOf)),
    ];

    public static string TextOf(JsonNode? value) => value?.ToJsonString() ?? "(nothing)";

    /// <summary>Says which argument is missing or superfluous; null if they fit the verb.</summary>
    public static string? MistakeIn(string type, string verb, Func<string, bool> isGiven)
    {
        var other = verb == Show ? "write" : "read";
        if (isGiven(other))
        {
            return $"crdt {type} {verb} {(verb == Show ? "reads: it takes --read" : "writes: it takes --write")}, not --{other}.";
        }

        var values = All.First(kind => kind.Name == type).Parameters.Where(parameter => parameter is { Optional: true, Example: not null });
        foreach (var (place, parameter) in values.Index())
        {
            var isNeeded = verb == "remove" ? place == 0 : verb != Show;
            if (isNeeded != isGiven(parameter.Name))
            {
                return $"crdt {type} {verb} {(isNeeded ? $"needs {parameter.Name}: {parameter.Summary}" : $"takes no {parameter.Name}")}.";
            }
        }

        return null;
    }

    private static OperationKind Of(
        string type, string summary, string[] verbs, string exampleName, OperationParameter[] own,
        Func<string, Func<string, string>, CrdtUpdate> updateOf, Func<ReplicaValue, JsonNode?> valueOf)
    {
        Seq<OperationParameter> parameters =
        [
            new OperationParameter("verb", "what to do", 20, Example: verbs[0]).OneOf([.. verbs, Show]),
            new OperationParameter("name", "its name; the first write creates it", 100, Example: exampleName).NotEmpty(),
            .. own,
            new OperationParameter("write", $"for an update: how many replicas must confirm: {Levels}", 20, Optional: true).NotEmpty(),
            new OperationParameter("read", $"for show: how many replicas to read: {Levels}", 20, Optional: true).NotEmpty(),
        ];
        var kind = new OperationKind(type, summary, parameters, Gossiper.RoleName, given => updateOf(VerbOf(given), name => given[name]))
        {
            Limit = TimeSpan.FromSeconds(2),
        };
        return kind.Showing(state => TextOf(valueOf(((GossiperState)state).Replica.Value)), onlyReads: given => VerbOf(given) == Show);

        string VerbOf(Map<string, string> given)
        {
            if (MistakeIn(type, given["verb"], given.ContainsKey) is { } mistake)
            {
                throw new FormatException(mistake);
            }

            if (given.FindOr("read", "local") != "local" || given.FindOr("write", "local") != "local")
            {
                throw new FormatException("A simulated replica reads and writes locally. Other levels need a cluster: lab up starts one.");
            }

            return given["verb"];
        }
    }

    private static OperationParameter Text(string name, string example) =>
        new OperationParameter(name, "any text", MaxBytes, Optional: true, Example: example).Positional();

    private static OperationParameter Amount => Text("by", "1") with { Summary = "how much", Range = (-MaxAdded, MaxAdded) };

    private static Grow GrowthBy(long amount) =>
        amount >= 0 ? new Grow(amount) : throw new FormatException($"A gcounter only grows, so it cannot add {amount}.");

    private static JsonArray ListOf(Set<string> elements) => new([.. elements.Select(element => (JsonNode)element)]);

    private static JsonObject ObjectOf<T>(Map<string, T> map, Func<T, JsonNode?> convert) =>
        new(map.Select(pair => KeyValuePair.Create(pair.Key, convert(pair.Value))));
}
