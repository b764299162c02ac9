using System.Text.RegularExpressions;
using ActorLab.Specs.Applications;
using ActorLab.Specs.Live;
using ActorLab.Specs.Processes;
using Microsoft.Playwright;

namespace ActorLab.Specs.Programs;

/// <summary>A learner breaks a broadcast program by hand, on the console and on the page. One lab serves all parts.</summary>
[Trait("Tier", "CI")]
public sealed class ProgramUpSpecs : IDisposable
{
    private const string Markup = "<img src=x onerror=alert(1)>";

    /// <summary>The correct test node, which logs markup, and at a restart sends some before it reads anything.</summary>
    private static readonly string Script = $$$"""
        printf '{{{Markup}}}\033[31m\n' >&2
        if [ -e "$ACTORLAB_NODE_DIR/numbers" ]; then
            printf '%s\n' '{"src":"n2","dest":"n1","body":{"type":"{{{Markup}}}\u001b[31m"}}'
        fi
        exec '{{{Apps.ProgramNodes}}}' broadcast
        """;

    private readonly string _script = Path.GetTempFileName();

    public void Dispose() => File.Delete(_script);

    [ProgramFact("chromium", "chromium")]
    public async Task A_learner_sends_cuts_steps_kills_and_drops_and_what_nodes_write_stays_text()
    {
        await File.WriteAllTextAsync(_script, Script);
        await using var lab = await LabProcess.StartWith(
            start => new List<string> { "--", _script }.ForEach(start.ArgumentList.Add), "--bin=/bin/sh", "-w", "broadcast", "--nodes=3");
        await using var browser = await LiveBrowser.Start();
        var page = await browser.Open(await lab.NewLink());

        await Step(lab, page);
        await Cut(lab, page);
        await KillAndDrop(lab, page);
        await Judge(lab, page);
        Assert.Equal(0, await page.Locator("main img, dialog img").CountAsync());
        Assert.Empty(browser.Errors);
        Assert.Equal(3, (await lab.NodePids()).Count); // the lab's end must leave none of them
    }

    private static async Task Step(LabProcess lab, IPage page)
    {
        await page.Shows(".centre > .hint", "cannot be slowed");
        Assert.Contains("cannot be slowed", await lab.Succeeds("time pause"), StringComparison.Ordinal);
        await Broadcast(lab, 7);
        await lab.Shows("time show", "n1 +n2");
        await lab.Shows("time show", "n1 +n3");
        await lab.Shows("broadcast send n2 read", @"\[\]");

        var toSecond = Regex.Match(await lab.Succeeds("time show"), @"(\d+) +\S+ ms +n1 +n2").Groups[1].Value;
        Assert.Contains("n2 gets gossip from n1", await lab.Succeeds($"time deliver {toSecond}"), StringComparison.Ordinal);
        await lab.Shows("broadcast send n2 read", @"\[7\]");
        await lab.Shows("broadcast send n3 read", @"\[\]");
        await page.Press("Step");
        await page.Did("time step");
        await page.Shows("run-steps li:first-child", "gets gossip"); // or gossip_ok: which arrives first is left to chance
        await lab.Succeeds("time resume");
    }

    private static async Task Cut(LabProcess lab, IPage page)
    {
        await lab.Shows("broadcast send n3 read", @"\[7\]");
        await page.ClickAsync(".node[data-node=n1]");
        await page.Press("Cut → n3");
        await page.Did("partition one-way");
        await Broadcast(lab, 8);
        await lab.Shows("broadcast send n2 read", @"\[7,8\]");
        await page.Shows("run-state .note", "lost");
        await lab.Shows("broadcast send n3 read", @"\[7\]");
        await page.Press("Heal all links");
        await lab.Shows("broadcast send n3 read", @"\[7,8\]");
    }

    private static async Task KillAndDrop(LabProcess lab, IPage page)
    {
        await page.ClickAsync(".node[data-node=n2]");
        await page.Press("Kill");
        await page.Shows(".node[data-node=n2].down");
        await lab.Succeeds("time pause");
        await lab.Succeeds("node start n2");
        await lab.Shows("broadcast send n2 read", @"\[7,8\]"); // from its folder

        await page.Shows("run-state .cell", $@"{Markup}\x1b[31m");
        await lab.Shows("log tail --node n2", Regex.Escape($@"{Markup}\x1b[31m"));
        await page.Locator(".flight[aria-label^='<img']").PressAsync("Enter");
        await page.Shows(".menu h3", $@"{Markup}\x1b[31m");
        await page.Shows(".menu code", Markup);
        await page.Press("Drop it");
        await page.Shows("run-steps li", $@"{Markup}\x1b[31m from n2 to n1 is dropped");
        await lab.Succeeds("time resume");
        await lab.Shows("broadcast status", @"n2 +running +\d+ +\d+ +[1-9]");
    }

    /// <summary>The load's own first elements would be those that were sent by hand.</summary>
    private static async Task Judge(LabProcess lab, IPage page)
    {
        await page.Press("Start load");
        await page.Shows(".operations li", "broadcast message=100001");
        await page.Shows("run-verdict.undecided", "Final reads are missing");
        await page.Press("Stop load");
        await page.Did("live load broadcast 0");
        Assert.Matches("Nothing Invented.* holds", await lab.Succeeds("live verdict"));
        await page.Shows("run-verdict.holds", "4 properties hold");
    }

    private static Task<string> Broadcast(LabProcess lab, int message) =>
        lab.Succeeds($$"""broadcast send n1 '{"type":"broadcast","message":{{message}}}'""");
}
