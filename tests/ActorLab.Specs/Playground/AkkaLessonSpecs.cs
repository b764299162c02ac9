using ActorLab.Lab;
using ActorLab.Specs.Live;
using Microsoft.Playwright;

namespace ActorLab.Specs.Playground;

/// <summary>The lessons that need Akka's engine, which runs only in a browser.</summary>
public sealed class AkkaLessonSpecs
{
    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "CI")]
    public async Task A_lesson_shows_only_what_it_has_introduced_and_its_run_can_be_explored()
    {
        await using var site = await ServedSite.Start();
        var page = await Take(site, "akka-actors");
        await page.Shows(".tour [data-node=n1] [data-part=display]", "shows 5");
        Assert.False(await page.IsVisibleAsync(".tour [data-node=n1] .members"));

        await page.Press("Explore from here");
        await page.Shows("akka-player [data-node=n1] [data-part=display]", "shows 5");
        await page.Shows("akka-player [data-node=n1] .members");
        var pending = (await page.AskEngine("""{"do": "command", "line": "bank ticket"}"""))["reply"]!;
        await page.AskEngine("""{"do": "next"}""");
        var reply = await page.AskEngine($$"""{"do": "reply", "id": "{{pending["id"]}}"}""");
        Assert.Contains("you have ticket 6", $"{reply}", StringComparison.Ordinal);
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task Every_step_comes_true()
    {
        await using var site = await ServedSite.Start();
        foreach (var name in AkkaCourse.Lessons.Select(lesson => lesson.Name).Prepend("replicator"))
        {
            await (await Take(site, name)).CloseAsync();
        }

        Assert.Empty(site.Errors);
    }

    /// <summary>Ends on the explanation of the last step.</summary>
    private static async Task<IPage> Take(ServedSite site, string name)
    {
        var page = await site.Open($"#lesson/{name}");
        await page.EmulateMediaAsync(new() { ReducedMotion = ReducedMotion.Reduce });
        foreach (var (index, step) in AlgorithmIndex.Course.Find(name).Steps.Index())
        {
            if (index > 0)
            {
                await page.Press("Next");
            }

            if (step.Prediction is not null)
            {
                await page.Press("Just show me");
            }

            await page.Shows(".lesson[data-phase=seen]", step.Title);
        }

        return page;
    }
}
