using System.Text.Json;
using System.Text.Json.Nodes;

namespace ActorLab.Seeded;

/// <summary>What the two JSON files beside a built program say.</summary>
/// <param name="Switches">The properties in its <c>runtimeconfig.json</c>.</param>
/// <param name="Projects">The names of the assemblies that were built with it, and so are the user's own code.</param>
public sealed record ProgramFiles(IReadOnlyDictionary<string, string> Switches, IReadOnlySet<string> Projects)
{
    private static readonly JsonDocumentOptions Lenient = new() { CommentHandling = JsonCommentHandling.Skip, AllowTrailingCommas = true };

    /// <summary>Whether it runs without the data of cultures, by its own settings.</summary>
    public bool IsInvariant => Switches.GetValueOrDefault("System.Globalization.Invariant") == "true";

    /// <summary>Whether it runs on ASP.NET Core, as the lab does.</summary>
    public bool HasAspNet { get; private init; }

    public static ProgramFiles Of(string library)
    {
        var options = Read(library, ".runtimeconfig.json")?["runtimeOptions"];
        var properties = options?["configProperties"]?.AsObject() ?? [];
        var frameworks = (options?["frameworks"] ?? options?["includedFrameworks"])?.AsArray().ToList() ?? [options?["framework"]];
        var dependencies = Read(library, ".deps.json");
        var projects =
            from target in dependencies?["targets"]?.AsObject() ?? []
            from one in target.Value!.AsObject()
            where (string?)dependencies!["libraries"]?[one.Key]?["type"] == "project"
            from file in one.Value!["runtime"]?.AsObject() ?? []
            select Path.GetFileNameWithoutExtension(file.Key);

        // The lab's agent learns of a generic host through these features, which a trimmed project switches off.
        var switches = properties.Where(one => !one.Key.StartsWith("System.Diagnostics.", StringComparison.Ordinal));
        return new(switches.ToDictionary(one => one.Key, one => $"{one.Value}"), projects.Where(IsNotOfLab).ToHashSet())
        {
            HasAspNet = frameworks.Exists(one => (string?)one?["name"] == SharedFrameworks.AspNet),
        };
    }

    private static bool IsNotOfLab(string assembly) => assembly != "lab" && !assembly.StartsWith("ActorLab.", StringComparison.Ordinal);

    private static JsonNode? Read(string library, string extension) =>
        Path.ChangeExtension(library, extension) is var path && File.Exists(path)
            ? JsonNode.Parse(File.ReadAllText(path), null, Lenient)
            : null;
}
