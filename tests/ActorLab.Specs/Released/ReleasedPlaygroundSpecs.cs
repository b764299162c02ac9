using System.Text.Json.Nodes;
using ActorLab.Lab;
using ActorLab.Specs.Live;
using ActorLab.Specs.Playground;

namespace ActorLab.Specs.Released;

/// <summary>What readers have kept from the playground of version 0.4.0.</summary>
[Trait("Tier", "CI")]
public sealed class ReleasedPlaygroundSpecs
{
    private static readonly string Kept = Path.Combine(AppContext.BaseDirectory, "released", "ac84e4e3", "browser");

    [ProgramFact("chromium", "chromium")]
    public async Task Each_link_shows_what_it_showed()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open();
        foreach (var (name, link) in Read("links.json"))
        {
            await page.Visit($"{link!["fragment"]}");
            if (name == "edited-code")
            {
                await page.Shows("page-notice", "This link carries code");
                await page.ClickAsync("run-code button:text-is('Run')");
            }

            var shown = link["shows"]!.AsObject();
            foreach (var (part, lines) in shown.Where(pair => pair.Key != "scenario"))
            {
                foreach (var line in $"{lines}".Split(" / "))
                {
                    await page.Shows(part == "figure" ? "figure-tabs" : $".{part}", line);
                }
            }

            Assert.Equal($"{shown["scenario"]}", await page.InputValueAsync("run-variants select"));
        }

        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    public async Task Code_that_the_browser_kept_compiles_and_still_has_its_mistake()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open();
        foreach (var (key, code) in Read("localStorage.json"))
        {
            await page.EvaluateAsync("([key, code]) => localStorage.setItem(key, code)", new[] { key, $"{code}" });
        }

        await page.Visit("#steer/paxos");
        await page.Shows(".steered run-offers button");
        await page.ClickAsync("button:text-is('Code')");
        await page.Shows(".editor .view-lines");
        await page.ClickAsync("button:text-is('Check')");
        await page.Shows(".answer", "A Chosen Value Stays can break");
    }

    [Fact]
    public async Task A_saved_schedule_breaks_its_property_on_processes()
    {
        var error = new StringWriter();
        var exit = await LabCommandLine.Run(["replay", Path.Combine(Kept, "schedule.json"), "--on-cluster"], error);
        Assert.Equal((1, ""), (exit, $"{error}"));
    }

    private static JsonObject Read(string file) => JsonNode.Parse(File.ReadAllText(Path.Combine(Kept, file)))!.AsObject();
}
