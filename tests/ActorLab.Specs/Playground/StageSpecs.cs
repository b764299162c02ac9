using ActorLab.Lab;
using ActorLab.Specs.Live;

namespace ActorLab.Specs.Playground;

[Trait("Tier", "CI")]
public sealed class StageSpecs
{
    private const string Idle = "run-player[aria-busy=false]";

    /// <summary>Few runs have so many by themselves, so the stage is given them: seven on one link, and three on their way back.</summary>
    private const string TenWaitingMessages = """
        () => {
          const { backend } = document.querySelector("run-player");
          const actors = [...document.querySelectorAll("run-player [data-actor]")].map(card => card.dataset.actor);
          const flights = Array.from({ length: 10 }, (_, id) => {
            const [from, to] = id < 7 ? [actors[0], actors.at(-1)] : [actors.at(-1), actors[0]];
            return { id, left: 0, message: { key: { from }, to, name: `Request number ${id}` } };
          });
          backend.pause();
          backend.publish(backend.frame, backend.scenario, { now: 0, flights, timers: [] });
        }
        """;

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

    [ProgramFact("chromium", "chromium")]
    public async Task A_reader_chooses_the_start_and_a_traitors_lies_on_the_stage()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open("#steer/generals");

        await page.ClickAsync(".prompt-to");
        await page.ClickAsync(".menu button:has-text('n1 is the commander, and orders attack; n4 is a traitor')");
        await page.ClickAsync($"{Idle} .flight[title$='to n4/general']");
        await page.ClickAsync(".menu button:has-text('says attack to n2, and retreat to n3')");

        await page.Shows(".flight.lie[title$='to n3/general']", "retreat");
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    public async Task A_command_in_a_sheet_is_answered_and_the_console_marks_it_in_another_branch()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open(LinkTo("""{"name": "raft"}"""));
        await page.Shows(".headline", "leads");
        await page.Press("Back");

        await page.ClickAsync(".node[data-node=n1]");
        await page.Press("Send it a command…");
        await page.ClickAsync(".sheet form .primary");
        await page.Shows(".sheet .output", "done");
        await page.Keyboard.PressAsync("Escape");
        await page.ClickAsync(".branches button:has-text('A:')");

        await page.Shows(".done li [data-branch]", "in branch B");
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task Ten_waiting_messages_cover_no_actor_of_any_algorithm()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open();
        foreach (var name in Classics.All.SelectMany(algorithm => algorithm.Families.Take(1)).Select(family => family.Name))
        {
            await page.Visit(LinkTo($$"""{"name": "{{name}}"}"""));
            await page.HasOpened(name);
            await page.Shows(Idle);
            await page.EvaluateAsync(TenWaitingMessages);
            await page.Locator(".flight").Nth(9).WaitForAsync();
            await page.ShowsAllActors();
        }

        Assert.Empty(site.Errors);
    }

    private static string LinkTo(string setup) =>
        ServedSite.LinkTo($$"""{"saved": {"setup": {{setup}}, "branches": [["@400000"]]}, "hidesFigure": true}""");
}
