using ActorLab.Specs.Live;

namespace ActorLab.Specs.Playground;

/// <summary>A reader's way through the paths, chapters, puzzles and the comparison, in a real browser.</summary>
[Trait("Tier", "CI")]
public sealed class PathSpecs
{
    private const string Store = "text => localStorage.setItem('actorlab.progress.1', text)";

    [ProgramFact("chromium", "chromium")]
    public async Task The_front_page_continues_on_the_chosen_path_and_ignores_damaged_progress()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open();
        const string AfterCap = """ "lastLesson": "cap", "lessons": {"cap": {"answers": [], "isFinished": true}} """;
        (string Stored, string Where, string Says)[] visits =
        [
            ($$"""{"path": "beginner", {{AfterCap}} }""", ".begin a[href='#lesson/two-phase-commit']", "Continue"),
            ($$"""{"path": "classics", {{AfterCap}} }""", ".begin a[href='#lesson/pacelc']", "Continue"),
            ("""{"lastLesson": "raft", "lessons": {"raft": {"answers": [0, null]}}}""", ".begin", "Continue: Raft, level 1 of"),
            ("""{"lastLesson": "cap", "lessons": {"cap": {"answers": [0, 0, 0, 0, 0, 0, 0]}}}""", ".begin", "Continue: CAP, level 2 of"),
            ("""{"lastLesson": "king", "lessons": {"king": {"answers": [0, null]}}}""", ".begin", "step 3 of"),
            ("""{"lastLesson": "cap", "lessons": {"cap": {"answers": [0], "step": 999}}}""", ".begin", "Continue: CAP, level 3 of 3"),
            ("""{"lastLesson": {}, "lessons": {"raft": 1}, "puzzles": 2, "path": []}""", "[data-path=beginner] .go", "Start"),
            ("{", "[data-path=beginner] .go", "Start"),
        ];
        foreach (var (stored, where, says) in visits)
        {
            await page.EvaluateAsync(Store, stored);
            await page.ReloadAsync();
            await page.Shows(where, says);
        }

        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    public async Task A_puzzle_keeps_its_rule_until_asked_and_is_solved_only_by_the_reader()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open("#puzzles/logical-clocks");
        await page.ClickAsync(".featured a");
        await page.Shows("[data-phase=goal] .screen h2", "Get two nodes into the critical section");
        await page.IsLegible();
        await page.IsAccessible();
        Assert.DoesNotMatch("trusts.its.queue|later message", $"{page.Url} {await page.TitleAsync()} {await page.InnerTextAsync("body")}");
        await page.Press("Hint");
        await page.Shows(".lesson > [role=alert]", "later message");
        await page.Press("Show me");
        await page.Shows(".screen", "That is one way");
        await page.ClickAsync(".lesson .place button:enabled");
        await page.Shows(".levels [aria-current]", "Get two nodes into the critical section");
        await page.ClickAsync("dialog a:text-is('More puzzles')");
        Assert.DoesNotContain("Solved", await page.InnerTextAsync(".featured"), StringComparison.Ordinal);

        await page.ClickAsync(".featured a");
        await page.Press("Next");
        await page.Press("Try the same attack with the rule in place");
        await page.HasOpened("lamport");
        await page.GoBackAsync();
        for (var step = 0; step < 2; step++)
        {
            await page.ClickAsync("[data-phase=goal] actor-stage button[data-move]");
        }

        await page.Shows(".screen", "Goal reached");
        await page.Visit("#puzzles/logical-clocks");
        await page.ReloadAsync();
        await page.Shows(".featured li:first-child", "Solved");
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    public async Task Chapters_and_the_comparison_need_no_engine_and_bad_addresses_get_a_sentence()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open("#read/course");
        await page.ClickAsync(".prose td a[href='#read/transactions/isolation']");
        await page.Shows(".prose :focus", "Isolation");
        await page.Shows("topic-tabs [aria-current]", "Read");
        await page.IsAccessible();
        await page.Visit("#compare");
        await page.Shows("tr:has-text('Three-phase commit') .bad", "unsafe");
        await page.IsAccessible();
        await page.ClickAsync(".suggestions a");
        await page.Shows(".pair > :first-child .outcome", "n2 has not decided");
        await page.Shows(".pair > :last-child .outcome", "n2 learns blue");
        await page.Shows(".pair .actor");
        await page.SelectOptionAsync("select[aria-label=Fault]", "other");
        await page.Shows(".difference", "Two-phase commit: every working node aborts");
        Assert.DoesNotContain(site.Served, file => file.Path.Contains("/engine/", StringComparison.Ordinal));

        (string Address, string Says)[] mistakes =
        [
            ("#read/nothing", "no chapter called"), ("#puzzles/nothing", "no puzzles on"), ("#compare/nothing", "no protocol called"),
            ("#compare/raft/paxos/constructor", "no run of raft"), ("#code/nothing", "nothing called"),
        ];
        foreach (var (address, says) in mistakes)
        {
            await page.Visit(address);
            await page.Shows("page-notice", says);
        }

        Assert.Empty(site.Errors);
    }
}
