using ActorLab.Lab;
using ActorLab.Specs.Live;
using Microsoft.Playwright;

namespace ActorLab.Specs.Playground;

/// <summary>Lessons in a real browser, which has one thread and only the assemblies of the packs.</summary>
[Trait("Tier", "CI")]
public sealed class LearningSpecs
{
    [ProgramFact("chromium", "chromium")]
    public async Task A_reader_watches_predicts_explores_goes_back_and_returns_to_the_same_place()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open("#lesson/nothing");
        await page.Shows("page-notice", "no lesson called");
        await page.EmulateMediaAsync(new() { ReducedMotion = ReducedMotion.NoPreference });
        await page.Visit("#lesson/paxos");
        await page.Shows(".tour:has([data-phase=playing]) .flight");
        await page.TourUntil(".lesson:has(.challenge):has-text('Chosen twice')");
        await page.Press("Try it yourself");
        await page.Shows("run-player actor-stage", "a majority accepted v1");
        foreach (var offer in new[] { "propose v2", "n2/acceptor gets Accept", "n3/acceptor gets Accept" })
        {
            await page.ClickAsync($"run-player .way:has-text('{offer}')");
            await page.Shows("run-player run-steps", offer);
        }

        await page.Shows("lesson-detour", "You have broken Consistency");
        await page.ClickAsync("lesson-detour a");
        await page.Shows(".tour run-verdict.holds");

        await page.TourUntil(".lesson .answers:has-text('Yes, if it asks n3.')");
        var step = await page.EvaluateAsync<int>("document.querySelector('.lesson progress').value");
        await page.Press("Yes, if it asks n3.");
        await page.Shows(".lesson .why.not", "n3 knows nothing");
        await page.IsLegible();
        await page.IsAccessible();
        await page.Press("Next");
        await page.IsAtStep(step + 1);
        await page.ReloadAsync();
        await page.IsAtStep(step + 1);
        await page.Press("Back");
        await page.Shows(".lesson .why.not", "n3 knows nothing");
        await page.TourUntil();
        await page.Shows(".lesson", "0 of your 1 prediction");

        await page.Press("Explore from here");
        await page.Shows("run-player .headline", "5 of 5");
        await page.Type("node kill n1");
        await page.GoBackAsync();
        await page.Press("Start over");
        await page.IsAtStep(1);
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    public Task Checks_and_experiments_run_too() => TakeAll(["locks", "proof-of-stake"]);

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public Task Every_lesson_runs_to_its_end() => TakeAll(AlgorithmIndex.Course.All.Select(plan => plan.Name));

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
