using System.Text.Json.Nodes;
using ActorLab.Specs.Applications;
using ActorLab.Specs.Processes;
using ActorLab.Specs.Seeded;

namespace ActorLab.Specs.Released;

/// <summary>What users of version 0.2.0 have of their applications and lessons.</summary>
[Trait("Length", "Long")]
public sealed class ReleasedAppSpecs
{
    private static readonly string Release = Path.Combine(AppContext.BaseDirectory, "released", "c8ecc64b");

    [Fact]
    public async Task Its_description_lesson_and_runs_work_and_its_data_folder_has_its_events()
    {
        using var place = new Workplace();
        ReleasedLabSpecs.Copy($"{Release}/files", place.Folder);
        foreach (var (command, wanted) in JsonNode.Parse(await File.ReadAllTextAsync($"{Release}/expected.json"))!.AsObject())
        {
            var words = command.Split(' ');
            words = words[0] switch
            {
                "simulate" => [.. words, "--shrink-time=0", "--threads=1"],
                "replay" => [.. words, "--schedules=2"],
                _ => words,
            };
            Assert.Contains((string)wanted![1]!, await place.Lab((int)wanted[0]!, words), StringComparison.Ordinal);
        }

        var data = ReleasedLabSpecs.Copy($"{Release}/data/views", LabProcess.NewFolder());
        await using var lab = await LabProcess.StartOn(data, "--app", $"{place.Folder}/views", "--nodes=2");
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        foreach (var (page, views) in new[] { ("home", 3), ("about", 1) })
        {
            var url = new Uri($"http://127.0.0.1:{lab.Run.Nodes[0].ClientPort}/{page}");
            await lab.Until(async () => (await http.GetAsync(url)).IsSuccessStatusCode, Apps.Limit, $"{page} answers");
            Assert.Equal($$"""{"views":{{views}}}""", await http.GetStringAsync(url));
        }
    }
}
