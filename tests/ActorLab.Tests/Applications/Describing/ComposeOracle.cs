using System.Diagnostics;
using System.Text.Json.Nodes;
using ActorLab.Applications;

namespace ActorLab.Tests.Applications.Describing;

/// <summary>A test against the real Docker Compose, which needs no engine to print a model.</summary>
public sealed class ComposeFactAttribute : FactAttribute
{
    public ComposeFactAttribute() => Skip = File.Exists(ComposeOracle.Program)
        ? null
        : $"It needs a current Docker Compose: run .ci/install, or set {ComposeOracle.Variable} to that program.";
}

/// <summary>Lists what the lab uses of a compose project, as the lab reads it and as Docker Compose does.</summary>
internal static class ComposeOracle
{
    public const string Variable = "ACTORLAB_COMPOSE";

    private static readonly string[] Scalars = ["image", "hostname", "scale", "deploy.replicas", "build.target"];

    /// <summary>Not the one on the path, since Debian's version 1 knows neither <c>!reset</c> nor <c>include</c>.</summary>
    public static string Program => Environment.GetEnvironmentVariable(Variable) ?? "/opt/actorlab-compose/bin/docker-compose";

    public static List<string> OfLab(string file)
    {
        var facts = new List<string>();
        foreach (var (name, service) in new ComposeLoader(new([], [])).Load(file)["services"].Entries)
        {
            string[] own =
            [
                .. Scalars.Select(path => $"{path} {path.Split('.').Aggregate(service, (value, key) => value[key]).Text}"),
                $"context {service["build"]["context"].FullPath}",
                $"words {string.Join('|', new ComposeService(name, service, file).Words)}",
                .. service["environment"].Entries.Select(entry => $"variable {entry.Key}={entry.Value.Text}"),
                .. service["depends_on"].Entries.Select(entry => $"needs {entry.Key} {entry.Value["condition"].Text}"),
                .. service["volumes"].Entries.Where(entry => entry.Value.Text is ['.' or '/', ..])
                    .Select(entry => $"mounts {entry.Value.FullPath} {entry.Key}"),
            ];
            if (service["profiles"].IsEmpty)
            {
                facts.AddRange(own.Select(fact => $"{name}: {fact}"));
            }
        }

        return facts;
    }

    public static async Task<List<string>> OfCompose(string folder)
    {
        var facts = new List<string>();
        foreach (var (name, service) in Entries((await Config(folder))["services"]))
        {
            string[] own =
            [
                .. Scalars.Select(path => $"{path} {path.Split('.').Aggregate(service, (value, key) => value?[key])}"),
                $"context {service!["build"]?["context"]}",
                $"words {string.Join('|', Items(service["entrypoint"]).Concat(Items(service["command"])))}",
                .. Entries(service["environment"]).Select(entry => $"variable {entry.Key}={entry.Value}"),
                .. Entries(service["depends_on"]).Select(entry => $"needs {entry.Key} {entry.Value!["condition"]}"),
                .. Items(service["volumes"]).Where(mount => $"{mount!["type"]}" == "bind")
                    .Select(mount => $"mounts {mount!["source"]} {mount["target"]}"),
            ];

            // What it prints is a compose file again, so each dollar sign is doubled.
            facts.AddRange(own.Select(fact => $"{name}: {fact.Replace("$$", "$", StringComparison.Ordinal)}"));
        }

        return facts;
    }

    private static JsonObject Entries(JsonNode? node) => node as JsonObject ?? [];

    private static JsonArray Items(JsonNode? node) => node as JsonArray ?? [];

    private static async Task<JsonNode> Config(string folder)
    {
        var start = new ProcessStartInfo(Program, ["--project-name=test", "config", "--format=json", "--no-consistency"])
        {
            WorkingDirectory = folder,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        start.Environment.Clear();
        start.Environment["HOME"] = folder;
        using var process = Process.Start(start)!;
        var printed = await Task.WhenAll(process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
        await process.WaitForExitAsync();
        Assert.True(process.ExitCode == 0, printed[1]);
        return JsonNode.Parse(printed[0])!;
    }
}
