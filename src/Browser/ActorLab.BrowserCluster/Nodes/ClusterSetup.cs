using System.Text.Json.Nodes;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Playground;

namespace ActorLab.BrowserCluster;

/// <summary>What a run starts from. Links store its JSON.</summary>
public sealed record ClusterSetup(long Seed, int Nodes, int Accounts, int Rate, string? Hocon)
{
    public const string Name = PlayedRun.Name;

    public static readonly SettingFrame[] Parameters =
    [
        new("nodes", "how many start, all of them seed nodes", 3, 1, NodeAddresses.MaxNodes, IsSwitch: false),
        new("accounts", "the sharded entities that customers use", 30, 1, 10_000, IsSwitch: false),
        new("rate", "requests a second", 4, 0, 100, IsSwitch: false),
    ];

    /// <summary>The first word of a lesson's <c>run:</c>. Null outside lessons, where nobody reads the values.</summary>
    public string? Lesson { get; init; }

    /// <summary>In a puzzle, the second from which every request must be answered.</summary>
    public int? AnswersFrom { get; init; }

    /// <exception cref="BadInput">A number is out of range.</exception>
    public static ClusterSetup Read(JsonNode json)
    {
        var values = Array.ConvertAll(Parameters, parameter =>
        {
            var value = json.Object("values").Number(parameter.Name) ?? parameter.Usual;
            return value >= parameter.Min && value <= parameter.Max
                ? (int)value
                : throw new BadInput($"{parameter.Name} must be from {parameter.Min} to {parameter.Max:N0}.");
        });
        return new ClusterSetup(json.Number("seed") ?? 1, values[0], values[1], values[2], json.TextOrNull("hocon"))
        {
            Lesson = json.TextOrNull("lesson"),
            AnswersFrom = json.Count("answersFrom"),
        };
    }

    public JsonObject ToJson()
    {
        var json = new JsonObject
        {
            ["name"] = Name,
            ["seed"] = Seed,
            ["values"] = new JsonObject { ["nodes"] = Nodes, ["accounts"] = Accounts, ["rate"] = Rate },
            ["hocon"] = Hocon,
            ["lesson"] = Lesson,
        };
        if (AnswersFrom is { } second)
        {
            json["answersFrom"] = second;
        }

        return json;
    }
}
