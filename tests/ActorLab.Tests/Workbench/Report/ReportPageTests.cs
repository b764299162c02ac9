using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Tests.Diagram;
using ActorLab.Workbench;

namespace ActorLab.Tests.Judges;

/// <summary>One page with a part of every kind.</summary>
[Trait("Tier", "CI")]
public sealed class ReportPageTests(Browser browser) : IClassFixture<Browser>
{
    private const string Evil = "<img src=x onerror=alert(1)>'\"&amp;";

    [BrowserFact]
    public async Task All_parts_work_offline_under_the_policy_and_text_stays_text()
    {
        var history = PlainGenerator.Of("unique-ids", 1, 40).Operations;
        var doubled = Examined.By(PlainJudges.Named("unique-ids"),
            new History([.. history.Select(one => one.Number % 20 < 2 ? one with { Reply = Evil } : one)]));
        var cycle = new IsolationJudge(new HistoryGuarantee.Isolated(IsolationLevel.Serializable))
            .Examine(TxnGenerator.Of(1, new TxnShape { Transactions = 20, Anomalies = ["G2-item"] }));
        Series rate = new(Evil, Marker.Line, [.. Enumerable.Range(0, 61).Select(second => ((double)second, second % 20 * 5.0))]);
        Band[] faults = [new(2, 3, "kill n1"), new(3, 20, Evil), new(4, 4, "pause n2"), new(40, 70, "cut n1 | n2 n3")];
        var report = new ReportPage(
            Evil,
            ReportPart.Section(
                Evil, ReportPart.Plots(new Plot(Axis.UpTo("seconds", 60), Axis.UpTo(Evil, 100), [rate], faults) { IsWide = true })),
            ReportPart.Section("Lanes", doubled.Picture),
            ReportPart.Section("Cycle", cycle.Picture),
            ReportPart.Section("Diagram", DiagramHtml.Embedded(Samples.Raft with { Title = Evil })),
            ReportPart.Section(
                "Text", ReportPart.Table(new Output.Table([Evil], [[Evil]])), ReportPart.Log(Evil, [Evil, "a\tb\u001b[31m"], isOpen: true)),
            new ReportPart("<script>document.title = 'undeclared'</script>"))
        {
            Banner = Banner.Of(doubled.Verdict),
            Command = Evil,
        };

        var page = await browser.Open(report.Save);
        var diagram = Assert.Single(page.MainFrame.ChildFrames);
        await page.Locator("iframe").ScrollIntoViewIfNeededAsync();
        await diagram.Locator("[aria-label='Last event']").ClickAsync();
        Assert.Equal(Evil, await diagram.Locator("h1").TextContentAsync());
        Assert.Equal(Evil, await page.TitleAsync());
        Assert.Equal($"{Evil}\na\tb\\x1b[31m", await page.Locator("pre").TextContentAsync());
        Assert.Equal(0, await page.Locator("img").CountAsync());
        Assert.Equal(
            "8px", await page.EvaluateAsync<string>("getComputedStyle(document.querySelector('.verdict.broken')).borderLeftWidth"));
        Assert.Contains("Content Security Policy", Assert.Single(browser.Errors), StringComparison.Ordinal);
    }

    [BrowserFact]
    [Trait("Tier", "Weekly")]
    public async Task A_diagram_that_starts_without_a_size_works_once_it_has_one()
    {
        var frame = DiagramHtml.Embedded(Samples.Raft);
        var report = new ReportPage("Hidden", new ReportPart("<div id=\"box\" hidden>"), frame, new ReportPart("</div>"));

        var page = await browser.Open(report.Save);
        var diagram = Assert.Single(page.MainFrame.ChildFrames);
        await diagram.WaitForLoadStateAsync();
        await page.Locator("#box").EvaluateAsync("box => { box.hidden = false; }");
        var button = diagram.Locator("[name=shadesCausality]");
        var before = await button.GetAttributeAsync("aria-pressed");
        await button.ClickAsync();
        Assert.NotEqual(before, await button.GetAttributeAsync("aria-pressed"));
    }
}
