using System.Text.Json.Nodes;

namespace ActorLab.Playground;

/// <summary>Who submits operations in a watched run.</summary>
public enum Users
{
    /// <summary>The algorithm's load, with long pauses so that one operation can be followed. The run has no end.</summary>
    Calm,

    /// <summary>The run of <c>lab simulate</c>.</summary>
    Busy,

    /// <summary>Only the person who watches.</summary>
    None,
}

/// <summary>What is played. Links store it, so its JSON is a released format.</summary>
/// <param name="Name">Of a scenario, a mutant or a model.</param>
/// <param name="IsSteered">Whether a person chooses each step among the checker's. Otherwise the simulator runs it.</param>
/// <param name="Values">The parameters that were set.</param>
public sealed record Setup(string Name, bool IsSteered, Dictionary<string, int> Values)
{
    public const int MaxFaults = 9;

    private const int MaxMillis = 120_000;

    public long Seed { get; init; } = 1;

    /// <summary>The simulator's random faults, as <c>--faults</c> takes them.</summary>
    public string Faults { get; init; } = "none";

    public Users Users { get; init; }

    /// <summary>How long a run with busy users lasts.</summary>
    public TimeSpan Time { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The network and the faults of a steered run.</summary>
    public CheckWorld World { get; init; } = new();

    /// <summary>A file of <c>lab simulate</c>, which replaces the other settings of a watched run; null for none.</summary>
    public string? File { get; init; }

    /// <summary>
    /// The setup and the moves of a watched run that was taken over. Its users' operations become the scenario's workload. Null
    /// if the scenario's own workload has them all.
    /// </summary>
    public JsonObject? Origin { get; init; }

    /// <summary>The only properties that a steered run checks; empty for all.</summary>
    public Seq<string> Properties { get; init; }

    /// <summary>If it is given, <see cref="Values"/> are those of its form, and the other settings have no effect.</summary>
    public ClusterLayout? Cluster { get; init; }

    /// <summary>Reads words such as <c>acceptors=3</c>.</summary>
    /// <exception cref="BadInput">A parameter is unknown or out of range.</exception>
    public static Dictionary<string, int> ValuesOf(string name, Seq<ScenarioParameter> parameters, IEnumerable<string> pairs)
    {
        var given = new Dictionary<string, string>();
        foreach (var parts in pairs.Select(pair => pair.Split('=', 2, StringSplitOptions.TrimEntries)))
        {
            given[parts[0]] = parts.ElementAtOrDefault(1) ?? "";
        }

        return CheckCommand.Values(name, parameters, given);
    }

    /// <exception cref="FormatException">It is not a setup.</exception>
    public static Setup Read(JsonNode json)
    {
        var values = json.Object("values");
        return new Setup(json.Text("name"), json.Flag("steered"), values.ToDictionary(pair => pair.Key, pair => ValueOf(values, pair.Key)))
        {
            Seed = json.Number("seed") ?? 1,
            Faults = json.TextOrNull("faults") ?? "none",
            Users = json.TextOrNull("users") switch
            {
                null or "calm" => Users.Calm,
                "busy" => Users.Busy,
                "none" => Users.None,
                _ => throw new FormatException("users must be calm, busy or none."),
            },
            Time = (json.Number("millis") ?? 10_000) is > 0 and <= MaxMillis and var millis
                ? TimeSpan.FromMilliseconds(millis)
                : throw new FormatException($"A run lasts from 1 ms to {MaxMillis / 1000} s."),
            World = WorldOf(json.Object("world")),
            File = json.TextOrNull("file"),
            Origin = json["origin"] is null ? null : json.Object("origin"),
            Properties = [.. json.List("properties").Texts("properties")],
            Cluster = json["cluster"] is null ? null : ClusterLayout.Read(json.Object("cluster")),
        };
    }

    public JsonObject ToJson() => new()
    {
        ["name"] = Name,
        ["steered"] = IsSteered,
        ["values"] = new JsonObject(Values.Select(pair => KeyValuePair.Create(pair.Key, (JsonNode?)pair.Value))),
        ["seed"] = Seed,
        ["faults"] = Faults,
        ["users"] = Users switch { Users.Calm => "calm", Users.Busy => "busy", _ => "none" },
        ["millis"] = (long)Time.TotalMilliseconds,
        ["world"] = new JsonObject
        {
            ["crashes"] = World.Crashes,
            ["drops"] = World.Drops,
            ["duplicates"] = World.Duplicates,
            ["lossy"] = World.Lossy,
            ["duplicating"] = World.Duplicating,
            ["fifo"] = World.Fifo,
            ["noOpsStay"] = World.NoOpsStay,
            ["lastDelivered"] = World.LastDelivered,
            ["oneCopy"] = World.OneCopy,
        },
        ["file"] = File,
        ["origin"] = Origin?.DeepClone(),
        ["properties"] = Properties.IsEmpty ? null : Properties.ToJson(),
        ["cluster"] = Cluster?.ToJson(),
    };

    private static int ValueOf(JsonObject values, string name) => values.Number(name) is >= int.MinValue and <= int.MaxValue and var value
        ? (int)value
        : throw new FormatException($"{SafeText.Shorten(name, 60)} is out of range.");

    private static CheckWorld WorldOf(JsonObject json)
    {
        return new CheckWorld
        {
            Crashes = Budget("crashes"),
            Drops = Budget("drops"),
            Duplicates = Budget("duplicates"),
            Lossy = json.Flag("lossy"),
            Duplicating = json.Flag("duplicating"),
            Fifo = json.Flag("fifo"),
            NoOpsStay = json.Flag("noOpsStay"),
            LastDelivered = json.Flag("lastDelivered"),
            OneCopy = json.Flag("oneCopy"),
        };

        int? Budget(string name) =>
            json.Count(name) > MaxFaults ? throw new FormatException($"At most {MaxFaults} {name} are allowed.") : json.Count(name);
    }
}
