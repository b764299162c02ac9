using ActorLab.Specs.Live;

namespace ActorLab.Specs.Playground;

/// <summary>"Find a bug" on the published playground.</summary>
public sealed class TabSearchSpecs
{
    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "CI")]
    public async Task A_race_is_found_and_its_link_repeats_it()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open("#akka");
        await page.Press("Code");
        await page.Drop("racing-messages");
        await page.GoToSecond(2);
        await page.Shows("program-console", "Hello, ANN");

        await page.Press("Find a bug");

        await page.Shows("page-notice", "After program shuffle");
        await page.Shows("program-console", "NullReferenceException");
        var shared = await site.Open(await page.Link());
        await shared.Press("Run");
        await shared.Shows("program-console", "NullReferenceException");
        Assert.Empty(site.Errors);
    }

    /// <summary>The bank's engine is trimmed, and must still have all that a storm needs.</summary>
    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task The_unedited_bank_holds_under_a_storm()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open("#akka");
        await page.GoToSecond(0);
        var plan = await page.AskEngine("""{"do": "plan-search"}""");

        var trial = await page.AskEngine($$"""{"do": "try-seed", "setup": {"name": "akka"}, "seed": 1, "plan": {{plan}}}""");

        Assert.True($"{trial["verdict"]}" == "holds", $"{trial}");
    }
}
