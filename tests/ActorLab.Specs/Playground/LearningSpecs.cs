using System.IO.Compression;
using System.Text.Json.Nodes;
using ActorLab.Lab;
using ActorLab.Specs.Live;
using Microsoft.Playwright;

namespace ActorLab.Specs.Playground;

/// <summary>Lessons in a real browser, which has one thread and only the assemblies of the packs.</summary>
[Trait("Tier", "CI")]
public sealed class LearningSpecs
{
    [ProgramFact("chromium", "chromium")]
    public async Task A_reader_goes_wrong_undoes_it_reaches_the_goal_and_returns_to_the_same_place()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open("#lesson/nothing");
        await page.Shows("page-notice", "no lesson called");
        await page.EmulateMediaAsync(new() { ReducedMotion = ReducedMotion.NoPreference });
        await page.Visit("#lesson/paxos");
        await page.IsAtStep(1);
        await page.IsLegible();
        await page.IsAccessible();
        await page.ClickAsync(".flight:has-text('v1')");
        await page.Shows(".dead-end", "out of reach");
        await page.Press("Undo");
        await page.ClickAsync("[data-phase=goal] .flight:has-text('v2')");
        await page.Shows(".screen", "Goal reached");
        await page.Press("Next");
        await page.IsAtStep(2);
        await page.Press("Show me");
        await page.Shows(".screen", "That is one way");

        await page.Visit("#lesson/paxos/3");
        await page.Press("Yes, if it asks n3.");
        await page.Shows(".lesson .why.not", "The second answer comes from");
        await page.IsAccessible();
        var step = await page.EvaluateAsync<int>("Number(document.querySelector('.lesson').dataset.step)");
        await page.Press("Next");
        await page.IsAtStep(step + 1);
        await page.Press("Back");
        await page.Shows(".lesson .why.not", "The second answer comes from");
        await page.ReloadAsync();
        await page.IsAtStep(step + 1);
        await page.TourUntil();
        await page.Shows(".screen a[href^='#puzzle/']", "Announce a value that is not chosen");

        await page.ClickAsync(".lesson .more > button");
        await page.Press("Explore from here");
        await page.Shows("run-player .headline", "5 of 5");
        await page.Type("node kill n1");
        await page.GoBackAsync();
        await page.ClickAsync(".lesson .place button");
        await page.Press("Choose one value");
        await page.IsAtStep(1);
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task A_click_counts_while_the_last_move_is_shown_and_a_double_click_counts_once()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open("#lesson/paxos");
        await page.IsAtStep(1);
        await page.ClickAsync("[data-phase=goal] .flight:has-text('v2')");
        await page.Press("Next");
        await page.IsAtStep(2);

        await page.EvaluateAsync("""
            () => ["n1", "n1", "n2", "n2", "n3"]
              .forEach(node => document.querySelector(`.flight[title='Accept from ${node}/proposer to ${node}/acceptor']`).click())
            """);

        await page.Shows(".screen", "Goal reached");
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task A_level_shows_plain_names_and_what_a_crash_would_lose()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open("#lesson/two-phase-commit/2");
        await page.Shows("[data-actor='n2/participant'] [data-part='on hold']", "in memory");
        await page.Shows("[data-actor='n1/coordinator']", "transfer 1 on disk");
        Assert.DoesNotMatch(@"n1\.1\.1|participant|idle", await page.InnerTextAsync(".lesson actor-stage"));
        await page.IsLegible();

        await page.TourUntil(".lesson[data-step='7'][data-phase=goal]");
        await page.Shows("[data-actor='n2/participant'] [data-part='on hold']", "on disk");
        await page.Shows("[data-actor='n1/coordinator']", "transfer 1 in memory");
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public Task Every_goal_is_reached_by_clicks_and_every_lesson_runs_to_its_end() =>
        TakeAll(AlgorithmIndex.Course.All.Select(plan => plan.Name));

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task Every_puzzle_that_is_a_last_level_is_solved_by_clicks()
    {
        await using var site = await ServedSite.Start();
        await using var gallery =
            new GZipStream(File.OpenRead(Path.Combine(ServedSite.Folder, "gallery.pack")), CompressionMode.Decompress);
        var topics = (await JsonNode.ParseAsync(gallery))!["featured"]!.AsObject();
        foreach (var name in topics.SelectMany(topic => topic.Value!.AsObject()).Select(puzzle => puzzle.Key).Distinct())
        {
            var page = await site.Open($"#puzzle/{name}");
            await page.TourUntil();
            await page.CloseAsync();
        }

        Assert.Empty(site.Errors);
    }

    private static async Task TakeAll(IEnumerable<string> lessons)
    {
        await using var site = await ServedSite.Start();
        foreach (var lesson in lessons)
        {
            var page = await site.Open($"#lesson/{lesson}");
            await page.TourUntil();
            await page.CloseAsync();
        }

        Assert.Empty(site.Errors);
    }
}
