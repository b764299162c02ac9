using System.Text.Json;
using System.Text.RegularExpressions;

namespace ActorLab.Applications;

/// <summary>Reads the profile of <c>launchSettings.json</c> that <c>dotnet run</c> would take.</summary>
internal static partial class LaunchProfile
{
    private static readonly JsonDocumentOptions Lenient = new() { CommentHandling = JsonCommentHandling.Skip, AllowTrailingCommas = true };

    /// <summary>Each project by itself, as its profile starts it.</summary>
    public static Composition Of(IEnumerable<string> projects)
    {
        var composition = new Composition([], []);
        foreach (var project in projects)
        {
            composition.Programs.Add(Read(Path.GetFileNameWithoutExtension(project), project, composition));
        }

        return composition;
    }

    /// <param name="name">Of the program.</param>
    /// <param name="project">The full path of its project.</param>
    /// <param name="composition">Gets the file that was read, or a note.</param>
    /// <param name="wanted">The name of the profile; null for the usual one.</param>
    /// <param name="appHost">The AppHost that starts it, if any. Aspire prefers a profile that is named like the AppHost's own.</param>
    public static ComposedProgram Read(string name, string project, Composition composition, string? wanted = null, string? appHost = null)
    {
        var program = new ComposedProgram(name, project);
        var all = ProfilesOf(project, composition);
        var preferred = wanted
            ?? (appHost is null ? [] : ProfilesOf(appHost, composition)).Where(StartsProject).Select(one => one.Name).FirstOrDefault();
        var usable = all.Where(StartsProject).OrderByDescending(one => one.Name == preferred).ToList();
        if (wanted is not null && !usable.Exists(one => one.Name == wanted))
        {
            composition.Notes.Add($"{name} has no launch profile {wanted} that starts its project, so it gets none.");
            return program;
        }

        if (usable is not [var profile, ..])
        {
            composition.Note(all.Select(one => one.Name), names => $"{name} gets no launch profile: none of {names} is a Project profile.");
            return program;
        }

        foreach (var variable in Members(Member(profile.Value, "environmentVariables")))
        {
            program.Variables[variable.Name] = $"{variable.Value}";
        }

        program.Arguments.AddRange(LaunchArguments.Split($"{Member(profile.Value, "commandLineArgs")}"));
        composition.Files.Add(FileOf(project));
        return program;
    }

    /// <summary>Splits a command line at the spaces outside quotes.</summary>
    public static IEnumerable<string> WordsOf(string line) => Word().Matches(line).Select(word => Quoted().Replace(word.Value, "$1$2"));

    private static string FileOf(string project) => UsersRepository.Beside(project, "Properties/launchSettings.json");

    private static bool StartsProject(JsonProperty profile) => $"{Member(profile.Value, "commandName")}" == "Project";

    private static List<JsonProperty> ProfilesOf(string project, Composition composition)
    {
        var file = FileOf(project);
        try
        {
            return File.Exists(file) ? [.. Members(Member(JsonElement.Parse(UsersRepository.TextOf(file), Lenient), "profiles"))] : [];
        }
        catch (JsonException)
        {
            composition.Notes.Add($"{UsersRepository.Shown(file)} is not JSON, so it was not read.");
            return [];
        }
    }

    private static IEnumerable<JsonProperty> Members(JsonElement json) =>
        json.ValueKind == JsonValueKind.Object ? json.EnumerateObject() : [];

    private static JsonElement Member(JsonElement json, string name) => Members(json).FirstOrDefault(one => one.Name == name).Value;

    [GeneratedRegex("""(?>"[^"]*"|'[^']*'|\S)+""")]
    private static partial Regex Word();

    [GeneratedRegex("\"([^\"]*)\"|'([^']*)'")]
    private static partial Regex Quoted();
}
