using System.Globalization;
using System.Text.RegularExpressions;
using ActorLab.Specs.Processes;
using Microsoft.Playwright;

namespace ActorLab.Specs.Live;

/// <summary>A student takes the time of real processes in hand, on the page and on the console. One lab serves all parts.</summary>
[Trait("Tier", "CI")]
public sealed partial class HeldTimeSpecs
{
    private const int MaxSteps = 400;

    [ProgramFact("chromium", "chromium")]
    public async Task A_student_steps_through_a_Paxos_duel_and_a_Raft_election_and_drops_a_vote()
    {
        await using var lab = await LabProcess.Start("--nodes=3", "--run=decree");
        await using var browser = await LiveBrowser.Start();
        var page = await browser.Open(await lab.NewLink());
        var watcher = await browser.Open(await Says(lab, "live link --watch"));

        await Duel(lab, page, watcher);
        await watcher.CloseAsync();
        await Election(lab, page);
        await SaveTheDiagram(browser, page);
        await ClocksStandStill(lab);
        Assert.Empty(browser.Errors);
    }

    /// <summary>Each prepare is at all acceptors before any accept can be, so the higher ballot always wins.</summary>
    private static async Task Duel(LabProcess lab, IPage page, IPage watcher)
    {
        await page.Press("Pause");
        await page.Did("time pause");
        Assert.Contains("has not ended yet", await Says(lab, "decree propose blue --node n1 --timeout 1s"), StringComparison.Ordinal);
        await Says(lab, "decree propose red --node n3 --timeout 1s");

        await StepUntil(page, "selects the proposal number 1.n3", inLog: "selects the proposal number 1 of n3");
        await page.Shows(".tally", "promises 0 of 2");
        await page.Shows(".flight", "Prepare");
        await watcher.Shows("run-steps li", "selects the proposal number 1 of n3");
        await watcher.Shows("header .hint", "This link only watches");
        Assert.Equal(403, await watcher.EvaluateAsync<int>(
            "document.querySelector('run-view').backend.execute({ palette: 'time', command: 'step' }).next()"
                + ".catch(e => e.status)"));

        await StepUntil(page, "concludes that red is chosen");
        Assert.Contains("concludes that red is chosen", await Says(lab, "time until decision --or-past"), StringComparison.Ordinal);
        await Says(lab, "time resume");
        await page.Shows(".operations li:has-text('answered')", "propose blue → red is chosen");
        await Says(lab, "live verdict decree");

        await lab.Until(
            async () => (await lab.Pbm("time step")).Output.Contains("Nothing waits", StringComparison.Ordinal), Limit, "all rest");
        await Says(lab, "scenario stop decree");
    }

    private static async Task Election(LabProcess lab, IPage page)
    {
        await Says(lab, "scenario start raft");
        await Says(lab, "time pause", "raft put colour blue", "time until decision --timeout 100s");
        await page.Shows(".headline", "leads");
        await page.Press("Kill the leader");
        await page.Shows(".node.down");
        var dead = await page.GetAttributeAsync(".node.down", "data-node");
        await page.SelectOptionAsync("lab-time select", "RequestVote");
        await page.Did("time until RequestVote");
        await page.Shows(".tally", "votes 1 of 2");
        await page.Shows(".actor[title*=timer]");

        var term = TermIn(await StepUntil(page, "grants its vote"));
        await page.Locator(".flight[aria-label^='RequestVoteReply']").Last.ClickAsync();
        await page.Shows(".menu code", "VoteGranted = true");
        await page.Press("Drop it");
        await page.Did("time drop");

        // That was the only other vote, so nobody wins this term.
        Assert.True(TermIn(await Says(lab, "time until election --slow 1 --timeout 100s")) > term);
        await Refuses(lab, 1, "time deliver 1", "not in flight");
        await Refuses(lab, 2, "time slow 0", "1");
        await Refuses(lab, 2, "time until Nonsense", "moment");
        await Refuses(lab, 1, "time until cut --timeout 100ms", "Time is paused");

        await Says(lab, $"node start {dead}");
        await Task.WhenAll(Says(lab, "time step 20"), Says(lab, "time step 20"));
        await page.Press("Full speed");
        await page.Did("time resume");
        await Says(lab, $"raft put colour green --node {dead} --timeout 60s");
        await Says(lab, "live verdict raft");
    }

    private static async Task SaveTheDiagram(LiveBrowser browser, IPage page)
    {
        await page.Press("Diagram");
        await page.Shows(".whole h2", "the past");
        const string chosen = "diagram => diagram.sentence(diagram.chosen)";
        var shown = await page.EvaluateAsync<string>($"({chosen})(document.querySelector('space-time-diagram'))");
        Assert.Equal("PNG"u8.ToArray(), (await File.ReadAllBytesAsync(await page.Save("Save as image")))[1..4]);

        var path = await page.Save("Save as page");
        File.Move(path, $"{path}.html");
        var saved = await browser.Open(new Uri($"{path}.html").AbsoluteUri);
        Assert.Equal(shown, await saved.EvaluateAsync<string>($"({chosen})(window.diagram)")); // it opens on the last highlight
        await saved.CloseAsync();
        await page.CloseAsync();
    }

    /// <summary>Commit wait ends only when a role's clock has passed its timestamp, so clocks and timers must move together.</summary>
    private static async Task ClocksStandStill(LabProcess lab)
    {
        await Says(lab, "scenario stop raft", "scenario start commit-wait");
        Assert.Contains("has not ended yet", await Says(lab, "time pause", "commit-wait commit --node n1"), StringComparison.Ordinal);
        await lab.Until(
            async () => (await Says(lab, "time step")).Contains("answers its user", StringComparison.Ordinal), Limit, "it commits");
        await Says(lab, "time resume", "commit-wait commit --node n2", "live verdict commit-wait");
    }

    private static TimeSpan Limit => LabProcess.StartLimit;

    /// <returns>The line of the step that says it.</returns>
    private static async Task<string> StepUntil(IPage page, string words, string? inLog = null)
    {
        for (var step = 0; step < MaxSteps; step++)
        {
            await page.ClickAsync("button:text-is('Step')");
            await page.Did("time step");
            if (await page.InnerTextAsync(".done li:first-child") is var line && line.Contains(words, StringComparison.Ordinal))
            {
                await page.Shows("run-steps li:first-child", inLog ?? words);
                return line;
            }
        }

        throw new InvalidOperationException($"No step said \"{words}\". The page says:\n{await page.InnerTextAsync("body")}");
    }

    /// <returns>What the last command printed.</returns>
    private static async Task<string> Says(LabProcess lab, params string[] commands)
    {
        var output = "";
        foreach (var line in commands)
        {
            (var exit, output) = await lab.Pbm(line);
            Assert.True(exit == 0, $"{line}: {output}");
        }

        return output.Trim();
    }

    private static async Task Refuses(LabProcess lab, int exit, string command, string words)
    {
        var answer = await lab.Pbm(command);
        Assert.True(answer.Exit == exit && answer.Output.Contains(words, StringComparison.Ordinal), $"{command}: {answer}");
    }

    private static int TermIn(string text) => int.Parse(Term().Matches(text)[^1].Groups[1].Value, CultureInfo.InvariantCulture);

    [GeneratedRegex(@"(?:vote in|leads) term (\d+)")]
    private static partial Regex Term();
}
