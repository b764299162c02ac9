using System.Text.Json;
using System.Text.Json.Nodes;

namespace ActorLab.Playground;

/// <summary>
/// Which of several programs the reader wants to run. The page keeps that among the files, as a launch profile of Visual Studio. So a
/// link, a download and an earlier version all have it.
/// </summary>
internal static class ProgramChoice
{
    private const string File = "Playground.slnLaunch";

    /// <returns>Those that the profile names. Otherwise all programs that are no tests, or else all tests.</returns>
    /// <exception cref="BadInput">The profile cannot be read.</exception>
    public static List<ProgramProject> Among(List<ProgramProject> programs, Dictionary<string, string> files)
    {
        var usual = programs.TrueForAll(program => program.IsTest) ? programs : programs.FindAll(program => !program.IsTest);
        if (!files.TryGetValue(File, out var text))
        {
            return usual;
        }

        try
        {
            var paths = JsonNode.Parse(text)?[0]?["Projects"]?.AsArray().Select(project => $"{project?["Path"]}").ToList() ?? [];
            return programs.FindAll(program => paths.Contains(program.Path)) is [_, ..] chosen ? chosen : usual;
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException or ArgumentException)
        {
            throw new BadInput($"{File} cannot be read. Remove it, and choose again what to run.");
        }
    }
}
