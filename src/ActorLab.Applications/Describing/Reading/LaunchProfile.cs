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
    public static ComposedProgram Read(string name, string project, Composition composition)
    {
        var program = new ComposedProgram(name, project);
        var file = UsersRepository.Beside(project, "Properties/launchSettings.json");
        if (!File.Exists(file))
        {
            return program;
        }

        try
        {
            using var json = JsonDocument.Parse(UsersRepository.TextOf(file), Lenient);
            var profile = Members(Member(json.RootElement, "profiles")).Select(one => one.Value)
                .FirstOrDefault(one => $"{Member(one, "commandName")}" == "Project");
            foreach (var variable in Members(Member(profile, "environmentVariables")))
            {
                program.Variables[variable.Name] = $"{variable.Value}";
            }

            program.Arguments.AddRange(WordsOf($"{Member(profile, "commandLineArgs")}"));
            composition.Files.Add(file);
        }
        catch (JsonException)
        {
            composition.Notes.Add($"{UsersRepository.Shown(file)} is not JSON, so it was not read.");
        }

        return program;
    }

    /// <summary>Splits a command line at the spaces outside quotes.</summary>
    public static IEnumerable<string> WordsOf(string line) => Word().Matches(line).Select(word => Quoted().Replace(word.Value, "$1$2"));

    private static IEnumerable<JsonProperty> Members(JsonElement json) =>
        json.ValueKind == JsonValueKind.Object ? json.EnumerateObject() : [];

    private static JsonElement Member(JsonElement json, string name) => Members(json).FirstOrDefault(one => one.Name == name).Value;

    [GeneratedRegex("""(?>"[^"]*"|'[^']*'|\S)+""")]
    private static partial Regex Word();

    [GeneratedRegex("\"([^\"]*)\"|'([^']*)'")]
    private static partial Regex Quoted();
}
