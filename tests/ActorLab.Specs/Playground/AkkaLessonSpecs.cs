using ActorLab.Specs.Live;
using Microsoft.Playwright;

namespace ActorLab.Specs.Playground;

/// <summary>The lessons that need Akka's engine, which runs only in a browser.</summary>
public sealed class AkkaLessonSpecs
{
    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task A_lesson_shows_only_what_it_has_introduced_and_its_run_can_be_explored()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open("#lesson/akka-actors");
        await page.EmulateMediaAsync(new() { ReducedMotion = ReducedMotion.Reduce });
        await page.ClickAsync(".lesson[data-phase=goal] [data-line='bank ticket --node n3']", new() { Timeout = 300_000 });
        await page.Shows(".lesson[data-phase=seen] .screen", "Goal reached");
        await page.Shows(".tour program-stage", "TakeTickets 1");
        Assert.DoesNotContain("ticketsProxy", await page.InnerTextAsync(".tour program-stage"), StringComparison.Ordinal);

        await page.TourUntil();
        await page.Shows(".tour program-stage [data-node=n1]", "last 5");
        Assert.False(await page.IsVisibleAsync(".tour [data-node=n1] .members"));

        await page.Press("Explore from here");
        await page.Shows("run-player[data-subject=akka] [data-node=n1] [data-part=display]", "shows 5");
        await page.Press("Fields");
        await page.Shows("run-player[data-subject=akka] [data-node=n1] .members");
        var pending = (await page.AskEngine("""{"do": "command", "line": "bank ticket"}"""))["reply"]!;
        await page.AskEngine("""{"do": "next"}""");
        var reply = await page.AskEngine($$"""{"do": "reply", "id": "{{pending["id"]}}"}""");
        Assert.Contains("you have ticket 6", $"{reply}", StringComparison.Ordinal);
        Assert.Empty(site.Errors);
    }
}
