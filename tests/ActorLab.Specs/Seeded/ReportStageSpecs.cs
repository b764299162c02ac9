using ActorLab.Specs.Applications;
using ActorLab.Specs.Live;
using Microsoft.Playwright;

namespace ActorLab.Specs.Seeded;

/// <summary>The report of an application's failure, opened from its file.</summary>
[Trait("Tier", "CI")]
public sealed class ReportStageSpecs
{
    [ProgramFact("chromium", "chromium")]
    public async Task A_lost_write_plays_on_the_stage_beside_its_trace_and_its_source()
    {
        using var here = new Workplace();
        await here.Lab(
            1, "simulate", "--app", Apps.Example("shop.cs"), "--env", "MISTAKE=ReplyBeforePersist", "--faults", "crash.write=5s",
            "--time", "10s", "--runs", "20", "--threads", "1", "--shrink-time", "0");
        var report = Assert.Single(Directory.GetFiles(here.Folder, "report.html", SearchOption.AllDirectories));
        await using var browser = await LiveBrowser.Start();
        var page = await browser.Open(new Uri(report).AbsoluteUri);
        var player = page.FrameLocator(".player iframe");

        await Shows(".trace [aria-current=true]", "it was never stored");
        await Shows(".source mark", "Persist(new Added");
        await Shows("program-stage .of-own:has(.event.bad)", "it was never stored");
        await Shows("program-stage", "persist Added");
        await Shows("akka-story li.leader", "as the leader");

        await Click("run-transport button", "Back");
        await Shows(".source mark", "Sender.Tell(new Done());");

        await Click(".trace button", "gets Add");
        await Shows("program-stage", "Add total-");
        await Shows("program-stage .of-region:not(.aside)", "baskets region");
        await Click("program-stage .of-own:not(.aside)", "total-");
        await Shows(".open-actor", "items = [");

        // The search leads to the step at which the message waits in the mailbox, and follows its request.
        await Click(".cluster button", "Search");
        await player.GetByLabel("Words to look for").FillAsync("shard hands Add on to total-");
        var others = player.Locator("dialog .record-line", new() { HasNotText = "Add" });
        await others.First.WaitForAsync(new() { State = WaitForSelectorState.Detached });
        await Click("dialog .record-line", "” on to total-");
        await Shows("program-stage .of-own .mailbox", "Add total-");
        await Shows(".trail > p", "Answered");
        await Shows(".trail:has(space-time-diagram) h2", "Following Add total-");
        await player.Locator(".trail").GetByLabel("Stop following").ClickAsync();

        await Click(".trace button", " is killed");
        await Shows("program-stage .node:not(:has(.of-own))", "not running");

        await Click(".cluster button", "Show the cluster");
        await Shows("akka-stage .node.down", "not running");
        await Shows("akka-stage .node.running .shard", "#");

        await player.GetByLabel("Speed").SelectOptionAsync("fastest");
        await Click("run-transport button", "Play");
        await Shows(".trace :last-child[aria-current=true]", "the adds before it sum to");
        Assert.Empty(browser.Errors);

        Task Shows(string selector, string text) => player.Locator(selector, new() { HasText = text }).First.WaitForAsync();
        Task Click(string selector, string text) => player.Locator(selector, new() { HasText = text }).First.ClickAsync();
    }
}
