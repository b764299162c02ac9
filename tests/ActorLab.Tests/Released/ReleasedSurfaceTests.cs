using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using ActorLab.Cluster;
using ActorLab.Lab;
using ActorLab.Tests.Architecture;

namespace ActorLab.Tests.Released;

/// <summary>What programs, scripts and role authors rely on since the released state is still there.</summary>
public sealed partial class ReleasedSurfaceTests
{
    private static readonly JsonNode Surface = SurfaceIn("surface");

    /// <summary>Most commands are in every release, and each help takes a process.</summary>
    private static readonly ConcurrentDictionary<string, Task<(int Exit, string Text)>> Helps = [];

    /// <summary>The build compares each assembly with its lists. These are the two ways around that.</summary>
    [Fact]
    public void Every_assembly_in_the_packages_lists_its_public_types_and_withdraws_none()
    {
        string[] withoutApi = // no program can refer to these
        [
            "ActorLab.PetabridgeCmd", "ActorLab.Playground", "ActorLab.Site", "ActorLab.BrowserCluster", "ActorLab.Bank",
            "ActorLab.BankNode", "ActorLab.BrowserBank", "ActorLab.BrowserPrograms",
        ];
        var projects = Repository.Projects.Values
            .Where(project => !withoutApi.Contains(Path.GetFileName(project)))
            .Where(project => Path.GetFileName(project) != "ActorLab.Testing.Xunit3"); // it has the source of ActorLab.Testing
        string[] allInternal =
            ["ActorLab.Applications", "ActorLab.BankCommands", "ActorLab.Inspection", "ActorLab.Programs", "ActorLab.Seeded"];
        Assert.All(projects, project =>
        {
            var hasShipped = File.ReadLines(Path.Combine(project, "PublicAPI.Shipped.txt")).Count() > 1;
            Assert.Equal(!allInternal.Contains(Path.GetFileName(project)), hasShipped);
            Assert.DoesNotContain("*REMOVED*", File.ReadAllText(Path.Combine(project, "PublicAPI.Unshipped.txt")), StringComparison.Ordinal);
        });
    }

    [Theory]
    [InlineData("surface")]
    [InlineData("7a98b9e")]
    [InlineData("c8ecc64b")]
    [InlineData("81c5328f")]
    [InlineData("ac84e4e3")]
    [InlineData("6b8edf5c")]
    [Trait("Tier", "CI")]
    public async Task Every_command_has_its_options_and_defaults(string folder)
    {
        var lost = new List<string>();
        foreach (var (command, was) in SurfaceIn(folder)["lab"]!.AsObject())
        {
            var (exit, help) = await Helps.GetOrAdd(command, HelpOf);
            if (exit != 0)
            {
                lost.Add($"there is no command {command}");
                continue;
            }

            var options = help.Split('\n').Where(line => line.StartsWith("  -", StringComparison.Ordinal)).ToList();
            lost.AddRange(was!["options"]!.AsObject().Select(option => LostOf(option.Key, option.Value!, options)).OfType<string>()
                .Select(sentence => $"{command} {sentence}"));
        }

        Assert.Empty(lost);
    }

    [Fact]
    public async Task Exit_codes_mean_what_they_meant()
    {
        var folder = Directory.CreateTempSubdirectory("released-");
        try
        {
            var found = Path.Combine(folder.FullName, "found.json");
            var lost = new List<string>();
            foreach (var (line, code) in Surface["labExits"]!.AsObject())
            {
                using var error = new StringWriter();
                var exit = await LabCommandLine.Run(line.Replace("found.json", found, StringComparison.Ordinal).Split(' '), error);
                if (exit != (int)code!)
                {
                    lost.Add($"lab {line} ends with {exit}, and ended with {code}: {error}");
                }
            }

            Assert.Empty(lost);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    [Fact]
    public void Every_setting_of_the_lab_is_known()
    {
        var given = Surface["settings"]!.AsObject().Where(pair => pair.Key.StartsWith("actorlab.", StringComparison.Ordinal))
            .ToDictionary(pair => pair.Key, pair => (string)pair.Value!);
        Assert.Null(LabHocon.UnknownKey(LabHocon.FromPairs(given)));
    }

    private static async Task<(int Exit, string Text)> HelpOf(string command)
    {
        var (exit, text, _) = await Said.By([.. command.Split(' ').Skip(1), "--help"]);
        return (exit, text);
    }

    private static JsonNode SurfaceIn(string folder) => JsonNode.Parse(File.ReadAllText(Path.Combine(Said.Folder, folder, "surface.json")))!;

    private static string? LostOf(string option, JsonNode was, List<string> options)
    {
        var now = options.Find(line => Name().Matches(line.TrimStart().Split("  ")[0]).Any(name => name.Value == option));
        var old = (string?)was["default"];
        var value = now is null ? null : Default().Match(now) is { Success: true } found ? found.Groups[1].Value : null;
        return now is null ? $"has no option {option}"
            : now.TrimStart().Split("  ")[0].Contains('<') != (bool)was["takes"]! ? $"{option} takes a value where it took none, or none where it took one"
            : old != value && option != "--threads" ? $"{option} has the default {value}, and had {old}"
            : null;
    }

    [GeneratedRegex(@"-{1,2}[A-Za-z?][\w-]*")]
    private static partial Regex Name();

    [GeneratedRegex(@"\[default: (.*?)\]")]
    private static partial Regex Default();
}
