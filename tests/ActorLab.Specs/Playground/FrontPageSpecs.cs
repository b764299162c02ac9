using ActorLab.Specs.Live;

namespace ActorLab.Specs.Playground;

/// <summary>How a reader finds a topic, in a real browser.</summary>
[Trait("Tier", "CI")]
public sealed class FrontPageSpecs
{
    [ProgramFact("chromium", "chromium")]
    public async Task Usual_names_work_in_the_search_and_in_addresses()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open();
        await page.Shows(".example .actor");
        await page.IsLegible();
        await page.IsAccessible();
        await page.FillAsync(".gallery input[type=search]", "NAKAMOTO");
        await page.Shows(".gallery .topic[href='#chain']", "Bitcoin");
        Assert.False(await page.IsVisibleAsync(".gallery .topic[href='#raft']"));

        foreach (var term in new[] { "idempotent", "outbox" })
        {
            await page.FillAsync(".gallery input[type=search]", term);
            await page.Shows(".gallery .entries a[href='#lesson/retries']");
        }

        (string Address, string Opens)[] names =
        [
            ("bitcoin", "chain"), ("FLP", "first-come"), ("two-phase-commit", "commit"), ("Raft", "raft"),
            ("steer/Chandy-Lamport", "snapshot"), ("lamport", "lamport"), ("twophase", "twophase"),
        ];
        foreach (var (address, opens) in names)
        {
            await page.Visit($"#{address}");
            await page.HasOpened(opens);
        }

        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    public async Task A_browser_that_cannot_run_the_engine_is_told_what_it_lacks()
    {
        await using var site = await ServedSite.Start();
        string[] features = ["WebAssembly", "DecompressionStream"];
        foreach (var feature in features)
        {
            var page = await site.Open();
            await page.AddInitScriptAsync($"delete globalThis.{feature}");
            await page.ReloadAsync();
            await page.Shows("page-notice", $"needs {feature}");
        }
    }
}
