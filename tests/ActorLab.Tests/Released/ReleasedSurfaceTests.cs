using System.Text.Json.Nodes;
using ActorLab.Cluster;
using ActorLab.Lab;

namespace ActorLab.Tests.Released;

/// <summary>The exit codes and settings that the manual shows are still there.</summary>
public sealed class ReleasedSurfaceTests
{
    private static readonly JsonNode Surface = JsonNode.Parse(File.ReadAllText(Path.Combine(Said.Folder, "interfaces.json")))!;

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
}
