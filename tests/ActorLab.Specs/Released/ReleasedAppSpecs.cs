using System.Text.Json.Nodes;
using ActorLab.Specs.Applications;
using ActorLab.Specs.Processes;
using ActorLab.Specs.Seeded;

namespace ActorLab.Specs.Released;

/// <summary>What users of versions 0.2.0 to 0.6.0 have of their applications, tests and lessons.</summary>
[Trait("Tier", "CI")]
public sealed class ReleasedAppSpecs
{
    private static readonly string Released = Path.Combine(AppContext.BaseDirectory, "released");

    [Fact]
    public async Task Its_description_lesson_and_runs_work_and_its_data_folder_has_its_events()
    {
        using var place = new Workplace();
        await RunExpected("c8ecc64b", place);
        var data = ReleasedLabSpecs.Copy($"{Released}/c8ecc64b/data/views", LabProcess.NewFolder());
        await using var lab = await LabProcess.StartOn(data, "--app", $"{place.Folder}/views", "--nodes=2");
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        foreach (var (page, views) in new[] { ("home", 3), ("about", 1) })
        {
            var url = new Uri($"http://127.0.0.1:{lab.Run.Nodes[0].ClientPort}/{page}");
            await lab.Until(async () => (await http.GetAsync(url)).IsSuccessStatusCode, Apps.Limit, $"{page} answers");
            Assert.Equal($$"""{"views":{{views}}}""", await http.GetStringAsync(url));
        }
    }

    [Fact]
    public async Task A_description_with_steps_a_shrunk_storm_a_flaky_test_and_its_list_work()
    {
        using var place = new Workplace();
        await RunExpected("81c5328f", place);
    }

    [Fact]
    public async Task A_description_with_Redis_and_its_shrunk_loss_of_power_work()
    {
        using var place = new Workplace();
        await RunExpected("ac84e4e3", place);
    }

    [Theory]
    [InlineData("6b8edf5c")]
    [InlineData("56882af8")]
    public async Task Lessons_with_the_keywords_of_the_playground_come_true(string release)
    {
        using var place = new Workplace();
        await RunExpected(release, place);
    }

    private static async Task RunExpected(string release, Workplace place)
    {
        ReleasedLabSpecs.Copy($"{Released}/{release}/files", place.Folder);
        var expected = JsonNode.Parse(await File.ReadAllTextAsync($"{Released}/{release}/expected.json"))!.AsObject();
        foreach (var (command, wanted) in expected)
        {
            var words = command.Split(' ');
            words = words[0] switch
            {
                "simulate" => [.. words, "--shrink-time=0", "--threads=1"],
                "replay" when release == "c8ecc64b" => [.. words, "--schedules=2"],
                _ => words,
            };
            Assert.Contains((string)wanted![1]!, await place.Lab((int)wanted[0]!, words), StringComparison.Ordinal);
        }
    }
}
