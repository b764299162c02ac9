using ActorLab.Lab;
using ActorLab.Specs.Live;
using ActorLab.Specs.Pages;
using Microsoft.Playwright;

namespace ActorLab.Specs.Playground;

[Trait("Tier", "CI")]
public sealed class StageSpecs
{
    private static readonly string Legibility =
        File.ReadAllText(Path.Combine(PageSpecs.Root, "tests", "ActorLab.Specs", "Playground", "legibility.js"));

    [ProgramFact("chromium", "chromium")]
    public async Task A_reader_partitions_nine_servers_inspects_one_and_jumps_back_to_the_election()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open(LinkTo("""{"name": "raft", "values": {"servers": 9}}"""));
        await page.Shows(".headline", "leads, 9 of 9 up");
        await page.Type("partition isolate n9");
        await page.Shows(".divide + .side[data-nodes=n9] .log");
        await RequireLegible(page);

        await page.ClickAsync("[data-actor='n2/server']");
        await page.Shows(".menu", "/user/raft/server");
        await page.Shows(".menu", "CurrentTerm = 1");
        await page.Keyboard.PressAsync("Escape");
        await page.Press("by node");
        await page.Shows(".host:has([data-actor='n2/client']) [data-actor='n2/server']");
        await page.ClickAsync("run-events .election");
        await page.Shows(".side:only-child");
        await page.Shows("run-steps li", "leads term 1");
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task Every_algorithms_stage_is_legible_on_a_laptop_and_a_phone()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open();
        foreach (var name in Classics.All.SelectMany(algorithm => algorithm.Families.Take(1)).Select(family => family.Name))
        {
            await page.Visit(LinkTo($$"""{"name": "{{name}}"}"""));
            await page.WaitForFunctionAsync("name => document.title.startsWith(`${name} `)", name);
            var length = await page.Locator(".track input").EvaluateAsync<int>("slider => Number(slider.max)");
            foreach (var moment in new[] { length / 5, length / 2, length })
            {
                await page.FillAsync(".track input", $"{moment}");
                await page.Shows("body:not(.busy)");
                await RequireLegible(page);
            }
        }

        Assert.Empty(site.Errors);
    }

    private static string LinkTo(string setup) =>
        ServedSite.LinkTo($$"""{"saved": {"setup": {{setup}}, "branches": [["@400000"]]}, "hidesFigure": true}""");

    private static async Task RequireLegible(IPage page)
    {
        foreach (var (width, height) in new[] { (390, 844), (1366, 768) })
        {
            await page.SetViewportSizeAsync(width, height);
            await page.EvaluateAsync("async () => { for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame); }");
            var faults = await page.Locator("actor-stage").EvaluateAsync<string[]>(Legibility);
            Assert.True(faults.Length == 0, $"{await page.TitleAsync()} at {width}×{height}: {string.Join("; ", faults)}");
        }
    }
}
