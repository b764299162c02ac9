using ActorLab.Lab;
using ActorLab.Specs.Live;

namespace ActorLab.Specs.Playground;

[Trait("Tier", "CI")]
public sealed class StageSpecs
{
    private const string Idle = "run-player[aria-busy=false]";

    [ProgramFact("chromium", "chromium")]
    public async Task Two_runs_on_one_page_know_nothing_of_each_other()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open("#steer/paxos");
        await page.HasOpened("paxos");
        await page.EvaluateAsync("""
            async () => {
              const first = document.querySelector("run-player");
              const subject = new first.subject.constructor(first.backend.notice);
              const second = document.querySelector("main").appendChild(new first.constructor(subject));
              second.id = "second";
              second.reset();
              subject.warmUp();
              await second.open({ saved: { setup: { name: "raft" }, branches: [["@400000"]] } }, { left: new AbortController().signal });
            }
            """);

        await page.Press("Kill the leader");
        await page.Shows("#second .headline", "2 of 3 up");
        await page.Locator("run-offers button").First.ClickAsync();

        await page.Shows(".steered .clock", "step 1");
        await page.Shows(".steered .headline", "3 of 3 up");
        await page.Shows(".steered .done:empty");
        await page.Shows("#second .done", "node kill");
        await page.Shows("#second run-steps li:first-child", "node kill");
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task A_reader_partitions_nine_servers_inspects_one_and_jumps_back_to_the_election()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open(LinkTo("""{"name": "raft", "values": {"servers": 9}}"""));
        await page.Shows(".headline", "leads, 9 of 9 up");
        await page.Type("partition isolate n9");
        await page.Shows(".divide + .side[data-nodes=n9] .log");
        await page.IsLegible();
        await page.IsAccessible();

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
    public async Task Every_algorithms_stage_and_figures_are_legible_on_a_laptop_and_a_phone()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open();
        foreach (var name in Classics.All.SelectMany(algorithm => algorithm.Families.Take(1)).Select(family => family.Name))
        {
            await page.Visit(LinkTo($$"""{"name": "{{name}}"}"""));
            await page.HasOpened(name);
            var length = await page.Locator(".track input").EvaluateAsync<int>("slider => Number(slider.max)");
            foreach (var moment in new[] { length / 5, length / 2, length })
            {
                await page.FillAsync(".track input", $"{moment}");
                await page.Shows(Idle);
                await page.IsLegible();
                await page.Press("Figure");
                await page.Shows(Idle);
                foreach (var tab in await page.Locator("figure-tabs nav button:visible").AllAsync())
                {
                    await tab.ClickAsync();
                    await page.IsLegible();
                }

                if (moment == length)
                {
                    await page.IsAccessible();
                }

                await page.Press("Figure");
            }
        }

        Assert.Empty(site.Errors);
    }

    private static string LinkTo(string setup) =>
        ServedSite.LinkTo($$"""{"saved": {"setup": {{setup}}, "branches": [["@400000"]]}, "hidesFigure": true}""");
}
