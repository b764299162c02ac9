using System.Reflection;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorLab.Agent;
using ActorLab.Applications;
using ActorLab.Console;
using ActorLab.Playground;

namespace ActorLab.BrowserPrograms;

/// <summary>The arguments and the environment that <c>dotnet run</c> gives a program: those of its first launch profile.</summary>
internal static class LaunchSettings
{
    private const string File = "Properties/launchSettings.json";

    /// <exception cref="BadInput">The file is not in the form that <c>dotnet run</c> reads.</exception>
    public static ProgramManifest Of(Assembly program)
    {
        var plain = new ProgramManifest($"{LoadedProgram.NameOf(program)}.dll", Count: 1, Roles: [], Arguments: [], Environment: []);
        using var file = program.GetManifestResourceStream(ProgramAssembly.FilePrefix + File);
        if (file is null)
        {
            return plain;
        }

        try
        {
            var options = new JsonDocumentOptions { CommentHandling = JsonCommentHandling.Skip, AllowTrailingCommas = true };
            var profile = JsonNode.Parse(file, documentOptions: options)?.Object("profiles").Select(named => named.Value)
                .FirstOrDefault(known => known?.TextOrNull("commandName") == "Project");
            return profile is null ? plain : plain with
            {
                Arguments = [.. LaunchArguments.Split(profile.TextOrNull("commandLineArgs") ?? "")],
                Environment = EnvironmentOf(profile),
            };
        }
        catch (Exception error) when (error is JsonException or FormatException)
        {
            throw new BadInput($"{File} cannot be read: {error.Message}");
        }
    }

    private static Dictionary<string, string> EnvironmentOf(JsonNode profile)
    {
        var variables = profile.Object("environmentVariables").ToDictionary(pair => pair.Key, pair => $"{pair.Value}");
        if (profile.TextOrNull("applicationUrl") is { } addresses)
        {
            variables.TryAdd("ASPNETCORE_URLS", addresses);
        }

        return variables;
    }
}
