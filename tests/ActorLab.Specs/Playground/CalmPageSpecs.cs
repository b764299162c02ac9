using System.Text.Json.Nodes;
using ActorLab.Specs.Live;
using ActorLab.Specs.Pages;
using Microsoft.Playwright;

namespace ActorLab.Specs.Playground;

/// <summary>What a newcomer sees first, on a laptop: few controls, large text, and a stage that can be played by clicks.</summary>
[Trait("Tier", "CI")]
public sealed class CalmPageSpecs
{
    private const int MaxControls = 14;
    private const int MaxLinksOnFrontPage = 60;

    /// <summary>Actors, messages, the events of the time line and the next steps of a model's processes do not count.</summary>
    private const string Controls = """
        () => [...document.querySelectorAll("a[href], button, input, select, summary")]
          .filter(control => control.checkVisibility({ visibilityProperty: true }))
          .filter(control => !control.closest("actor-stage, akka-stage, run-events, run-offers"))
          .map(control => control.ariaLabel ?? control.textContent)
        """;

    private const string SmallestText = """
        root => Math.min(...[root, ...root.querySelectorAll("*")].map(part => Number.parseFloat(getComputedStyle(part).fontSize)))
        """;

    /// <summary>Holds each answer of the engine for 15 frames, so that the next click comes while a step is under way.</summary>
    private const string AnswerLate = """
        () => {
          const { engine } = document.querySelector("run-player").backend;
          const ask = engine.ask.bind(engine);
          engine.ask = async (...request) => {
            const answer = await ask(...request);
            for (let frame = 0; frame < 15; frame++) await new Promise(requestAnimationFrame);
            return answer;
          };
        }
        """;

    /// <summary>A textbook model shows its variables in the place of a stage.</summary>
    private const string Stage = ":is(actor-stage, akka-stage, .variables):visible";

    [ProgramFact("chromium", "chromium")]
    public async Task The_front_page_is_short_and_the_catalogue_one_click_away()
    {
        await using var site = await ServedSite.Start();
        var page = await site.OpenAsNewcomer();
        await page.Shows(".gallery .topic", "Raft");
        Assert.InRange(await page.Locator("a[href]").CountAsync(), 12, MaxLinksOnFrontPage);

        await page.ClickAsync(".gallery a[href='#all']");
        await page.Shows(".gallery a[href='#lock-peterson']");
        await page.Shows("[data-path=beginner] li", "Two generals");
        await page.IsLegible();
        await page.IsAccessible();
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task Each_topic_opens_with_few_controls_and_large_text()
    {
        await using var site = await ServedSite.Start();
        var page = await site.OpenAsNewcomer();
        await page.SetViewportSizeAsync(1366, 768);
        var faults = new List<string>();
        foreach (var scenario in ScenariosOfTopics())
        {
            await page.Visit($"#{scenario}");
            await page.HasOpened(scenario == "akka" ? "Akka.Cluster" : scenario);
            await page.Shows("run-transport.playing, .steered .variables div");
            var controls = await page.EvaluateAsync<string[]>(Controls);
            var onStage = await page.Locator(Stage).EvaluateAsync<double>(SmallestText);
            var inCaption = await page.Locator("run-caption").EvaluateAsync<double>(SmallestText);
            if (controls.Length > MaxControls || onStage < 14 || inCaption < 20)
            {
                faults.Add($"{scenario} has {onStage} px on its stage, {inCaption} px in its caption, and {string.Join(", ", controls)}");
            }
        }

        Assert.True(faults.Count == 0, string.Join('\n', faults));
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    public async Task A_value_is_chosen_by_clicks_on_the_stage_and_fills_its_acceptors()
    {
        await using var site = await ServedSite.Start();
        var page = await site.OpenAsNewcomer("#steer/paxos");
        await page.Shows(".prompt-to");
        await page.EvaluateAsync(AnswerLate);
        await page.ClickAsync(".prompt-to:text-is('propose v1')");
        await page.Shows("run-caption", "Proposer n1 is asked: propose v1");
        (string Message, string From, string To)[] deliveries =
        [
            ("Prepare", "n1/proposer", "n2/acceptor"), ("Prepare", "n1/proposer", "n3/acceptor"),
            ("Promise", "n2/acceptor", "n1/proposer"), ("Promise", "n3/acceptor", "n1/proposer"),
            ("Accept", "n1/proposer", "n2/acceptor"), ("Accept", "n1/proposer", "n3/acceptor"),
        ];
        foreach (var (message, from, to) in deliveries)
        {
            await page.ClickAsync($".flight[title='{message} from {from} to {to}']");
        }

        await page.Shows("[data-actor='n3/acceptor'].filled", "v1");
        await page.Shows("[data-actor='n1/acceptor']:not(.filled)");
        await page.Shows("actor-stage .outline", "a majority accepted v1");
        Assert.Equal(0, await page.Locator("actor-stage [data-part=promised]").CountAsync());
        await page.Press("Fields");
        await page.Shows("[data-actor='n3/acceptor'] [data-part=promised]", "ballot 1 of n1");
        await page.ClickAsync(".flight[data-message=Accept]", new() { Button = MouseButton.Right });
        await page.Shows("dialog.menu", "Deliver it now");
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    public async Task Keys_work_while_the_menu_is_closed_and_a_click_heals_a_partition()
    {
        await using var site = await ServedSite.Start();
        var page = await site.OpenAsNewcomer(ServedSite.LinkTo("""
            {"saved": {"setup": {"name": "raft"}, "branches": [["@400000 partition isolate n3", "@401000"]]}, "hidesFigure": true}
            """));
        await page.Shows(".actor.filled .leader");
        await page.Press("partition: click to heal");
        await page.Shows(".side:only-child");
        Assert.False(await page.IsVisibleAsync("run-console"));
        await page.Keyboard.PressAsync("t");
        await page.Did("partition heal");
        await page.Keyboard.PressAsync("d");
        await page.Shows(".whole h2", "The run so far");
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task Akkas_picture_shows_suspicion_a_countdown_and_both_leaders_and_keeps_seven_nodes_legible()
    {
        await using var site = await ServedSite.Start();
        var page = await site.OpenAsNewcomer("#akka");
        await page.GoToSecond(12);
        Assert.False(await page.IsVisibleAsync("akka-story"));
        await page.Press("Split off the oldest");
        await page.Shows("akka-stage .divide");
        await page.GoToSecond(16);
        await page.Shows("[data-node=n2] .doubts", "suspects n1");
        await page.GoToSecond(20);
        await page.Shows("[data-node=n2] .doubts", "unreachable: n1");
        await page.Shows("run-caption", "downs the other side");
        Assert.Equal(2, await page.Locator("akka-stage .mark.leader").CountAsync());
        Assert.False(await page.IsVisibleAsync("[data-node=n2] .members"));
        await page.Press("Fields");
        await page.Shows("[data-node=n2] .members", "unreachable for");
        await page.Press("Fields");

        await page.Press("partition: click to heal");
        await page.Shows("akka-stage .side:only-child");
        for (var nodes = 4; nodes <= 7; nodes++)
        {
            await page.Press("Add a node");
            await page.Shows($"[data-node=n{nodes}]");
        }

        await page.GoToSecond(35);
        await page.IsLegible();
        await page.IsAccessible();
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task The_chain_forks_on_the_stage_and_FLPs_outcomes_narrow_to_one()
    {
        await using var site = await ServedSite.Start();
        var page = await site.OpenAsNewcomer("#first-come");
        await page.Shows(".outcome.ruledOut", "decide 0");
        await page.Shows(".outcome.decided", "decide 1");

        await page.Visit("#bitcoin");
        await page.Shows("actor-stage .block.left", "#1");
        await page.Shows("actor-stage .block:not(.left) .tips", "n1 n2 n3");
        Assert.Empty(site.Errors);
    }

    private static IEnumerable<string> ScenariosOfTopics() =>
        JsonNode.Parse(File.ReadAllText(Path.Combine(PageSpecs.Root, "src", "ActorLab.Site", "Making", "topics.json")))!.AsArray()
            .SelectMany(chapter => chapter!["topics"]!.AsArray())
            .Select(topic => $"{topic!["opens"]}").Distinct().Append("akka");
}
