using ActorLab.Specs.Live;

namespace ActorLab.Specs.Playground;

/// <summary>Lessons in a real browser, which has one thread and only the assemblies of the packs.</summary>
[Trait("Tier", "CI")]
public sealed class LearningSpecs
{
    [ProgramFact("chromium", "chromium")]
    public async Task A_lesson_runs_on_simulated_nodes_in_the_checker_and_as_an_experiment()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open("#lesson/nothing");
        await page.Shows("page-notice", "no lesson called");
        await page.Shows(".gallery a[href='#lesson/acid']", "need real processes: lab learn acid");
        await page.ClickAsync(".gallery a[href='#lesson/byzantine-generals']");
        await page.ClickAsync(".lesson .answers button:has-text('heard the lie')");
        await page.Press("Run this");
        await page.Shows(".lesson .why.not", "majority of its four reports");
        await page.Press("Next step");
        await page.Shows(".lesson", "step 2 of");
        await page.Visit("#");
        await page.ClickAsync(".gallery a[href='#lesson/byzantine-generals']");
        await page.Shows(".lesson", "step 2 of");
        await page.ReloadAsync();
        await page.Press("Go on without predicting");
        await page.Press("Run this");
        await page.Shows(".lesson .why", "cannot tell the two cases apart");
        await page.Press("Start over");
        await page.Shows(".lesson", "step 1 of");

        await page.Visit("#lesson/attacks");
        for (var skipped = 0; skipped < 2; skipped++)
        {
            await page.Press("Go on without predicting");
            await page.Press("Skip this step");
        }

        await page.Press("Go on without predicting");
        await page.Press("Run this");
        await page.Shows(".lesson .why", "makes up any deficit");
        Assert.Empty(site.Errors);
    }
}
