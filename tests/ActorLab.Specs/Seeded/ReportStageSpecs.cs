using ActorLab.Specs.Applications;
using ActorLab.Specs.Live;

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
        await Shows("program-stage .of-own.open:has(.event.bad)", "it was never stored");
        await Shows("program-stage", "persist Added");
        await Shows("akka-story li.leader", "as the leader");

        await Click("run-transport button", "Back");
        await Shows(".source mark", "Sender.Tell(new Done());");

        await Click(".trace button", "gets Add");
        await Shows("program-stage .of-own.open", "Basket total-");
        await Shows("program-stage", "Add total-");
        Assert.Equal(0, await player.Locator("program-stage .mailbox").CountAsync());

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
