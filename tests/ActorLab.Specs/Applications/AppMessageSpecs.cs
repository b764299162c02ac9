using System.Text.RegularExpressions;
using ActorLab.Specs.Live;
using ActorLab.Specs.Processes;

namespace ActorLab.Specs.Applications;

/// <summary><c>lab up --app --messages</c>, with a program whose requests each end in another way.</summary>
[Trait("Tier", "CI")]
public sealed class AppMessageSpecs
{
    private static readonly (string Wish, string Ending)[] Endings =
    [
        ("answer", @"(?s)n1's code asks clerk on n2.*clerk on n2 sends “Done answer” to n1's code.*Answered after"),
        ("await", @"(?s)\d+ +\d+ +clerk on n2 sends “Done await”.*Answered after"),
        ("stash", "gave up after .* clerk on n2 has stashed “Request stash"),
        ("unknown", "gave up after .* clerk on n2 has no handler for “Request unknown"),
        ("throw", "gave up after .* clerk on n2 throws at .*InvalidOperationException: The clerk refuses"),
        ("dawdle", "Answered too late"),
        ("astray", "gave up after .* no actor was at /user/nobody"),
        ("ignore", "gave up after .* The last step that was seen is that clerk on n2 handled .* The reason is not known"),
        ("hide", "gave up after .* n2 has read it, and it went where it cannot be seen on processes"),
    ];

    [Fact]
    public async Task A_request_is_followed_across_processes_to_its_answer_or_to_where_it_stopped()
    {
        await using var lab = await LabProcess.Start("--app", $"{Apps.Plain}:2", "--arg=talks", "--messages");
        foreach (var (wish, ending) in Endings)
        {
            await Follows(lab, wish, "requests", ending);
        }

        var all = await lab.Succeeds("message list --lines 1000");
        Assert.Contains("“Request answer, ***”", all, StringComparison.Ordinal);
        Assert.DoesNotMatch("hunter2|the program's own text|unseen sender", all);
        Assert.Equal(1, (await lab.Pbm("message follow 2000000000")).Exit);
        Assert.Matches(@"n2 +Clerk +\S+", await lab.Succeeds("actor fields clerk"));

        await lab.Succeeds("partition one-way n1>n2");
        await Follows(lab, "cut", "troubles", "is lost: the link from n1 to n2 is cut");
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task The_live_page_follows_a_request_that_is_found_by_its_words()
    {
        await using var lab = await LabProcess.Start("--app", $"{Apps.Plain}:2", "--arg=talks", "--messages");
        await Follows(lab, "unknown", "troubles", "has no handler");
        await using var browser = await LiveBrowser.Start();
        var page = await browser.Open(await lab.NewLink());
        await page.Shows("program-stage .actor.of-own", "clerk");
        await page.Press("Search");
        await page.FillAsync("dialog input", "no handler unknown");
        await page.ClickAsync("dialog .record-line:has-text('has no handler')");
        await page.Shows(".trail [role=status]", "clerk on n2 has no handler for “Request unknown");
        await page.Shows("program-actors", "Not seen on processes");
        Assert.Empty(browser.Errors);
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task Without_the_switch_the_commands_name_it()
    {
        await using var lab = await LabProcess.Start("--app", $"{Apps.Plain}:1");
        var (exit, output) = await lab.Pbm("message list");
        Assert.Equal(1, exit);
        Assert.Contains("start it with lab up --app PATH --messages", output, StringComparison.Ordinal);
    }

    /// <summary>A cold node may miss the limit of an Ask, so any of the requests with that word may have the ending.</summary>
    private static Task Follows(LabProcess lab, string word, string show, string ending) => lab.Until(
        async () =>
        {
            var listed = await lab.Succeeds($"message list {word} --show {show} --lines 6");
            var number = Regex.Match(listed, @"(?m)^[\d:.]{12} +(\d+) ").Groups[1].Value;
            return number != "" && Regex.IsMatch(await lab.Succeeds($"message follow {number}"), ending);
        },
        Apps.Limit, $"a request with \"{word}\" ends like {ending}");
}
