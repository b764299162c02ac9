using System.Text.Json;
using System.Text.Json.Nodes;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Applications;

/// <summary>A program's <c>runtimeconfig.json</c>, as the agent needs it. The program's own file is only read.</summary>
/// <param name="Json">With startup hooks on, and on the lab's .NET unless the program is for a later one.</param>
/// <param name="Major">The version of .NET that the program is built for.</param>
internal sealed record RuntimeSettings(string Json, int Major)
{
    private const string Hooks = "System.StartupHookProvider.IsSupported";
    private const int MaxBytes = 1 << 20;

    /// <summary>A project that is published trimmed or ahead of time switches these off in every build.</summary>
    private static readonly string[] Needed =
        [Hooks, "System.Diagnostics.Tracing.EventSource.IsSupported", "System.Diagnostics.ActivitySource.IsSupported"];

    /// <exception cref="BadInput">The file is damaged, or the program cannot get the agent.</exception>
    public static RuntimeSettings Of(string library)
    {
        var file = Path.ChangeExtension(library, ".runtimeconfig.json");
        try
        {
            var lenient = new JsonDocumentOptions { CommentHandling = JsonCommentHandling.Skip, AllowTrailingCommas = true };
            var root = JsonNode.Parse(TextFile.Read(file, MaxBytes), null, lenient);
            var major = Adapt(root?["runtimeOptions"] ?? throw new JsonException("It has no runtimeOptions."), library);
            return new RuntimeSettings(root.ToJsonString(), major);
        }
        catch (Exception e) when (e is JsonException or FormatException or IOException or InvalidOperationException or ArgumentException)
        {
            throw new BadInput($"{SafeText.Shorten(file, 200)} cannot be read: {e.Message}");
        }
    }

    private static int Adapt(JsonNode options, string library)
    {
        var properties = options["configProperties"] ??= new JsonObject();
        var shared = (options["frameworks"]?.AsArray().ToList() ?? [options["framework"]]).OfType<JsonNode>().ToList();
        if (shared.Count == 0 && $"{properties[Hooks]}".Equals("false", StringComparison.OrdinalIgnoreCase))
        {
            throw new BadInput($"{Path.GetFileName(library)} brings a .NET without startup hooks, so it cannot get the lab's agent: "
                + "name a build that is neither trimmed nor self-contained.");
        }

        foreach (var feature in Needed.Where(name => properties[name] is not null))
        {
            properties[feature] = true;
        }

        var major = shared.Select(MajorOf).DefaultIfEmpty(Environment.Version.Major).Max();
        foreach (var framework in shared.Where(one => MajorOf(one) < Environment.Version.Major))
        {
            framework["version"] = $"{Environment.Version.Major}.0.0";
        }

        return major;
    }

    private static int MajorOf(JsonNode framework) => Version.Parse($"{framework["version"]}".Split('-')[0]).Major;
}
