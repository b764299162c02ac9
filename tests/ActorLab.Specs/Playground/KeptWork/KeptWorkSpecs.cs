using ActorLab.Specs.Live;
using Microsoft.Playwright;

namespace ActorLab.Specs.Playground.KeptWork;

/// <summary>Ways to lose work that random actions do not try.</summary>
[Trait("Tier", "Weekly")]
public sealed class KeptWorkSpecs
{
    private const string Levels = ".lesson .place button:enabled";

    private const string FillStorage = """
        () => {
          for (let size = 1 << 22, count = 0; size >= 1; size >>= 1) {
            try {
              for (;;) localStorage.setItem(`other ${count++}`, "x".repeat(size));
            } catch {}
          }
        }
        """;

    private const string BlockStorage = """
        for (const name of ["localStorage", "sessionStorage"]) {
          Object.defineProperty(window, name, { get() { throw new DOMException("Access is denied.", "SecurityError"); } });
        }
        """;

    [ProgramFact("chromium", "chromium")]
    public async Task A_full_storage_is_said_until_the_reader_makes_room()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open("#exercise/mutex");
        await Write(page, $"// {new string('a', 2000)}");
        await page.Press("Reset…");
        await page.Press("Reset");
        await page.EvaluateAsync(FillStorage);
        await Write(page, "// second");
        await page.Shows(".unkept", "storage is full");
        await page.IsLegible();

        await page.Press("Make room…");
        await page.Shows(".versions", "second");
        await page.IsAccessible();
        await page.ClickAsync(".versions li:has-text('aaa') button:text-is('Remove…')");
        await page.Press("Remove");
        await Assertions.Expect(page.Locator(".unkept")).ToBeHiddenAsync();
        await (await page.OpenTab(page.Url)).Shows(".editor", "second");
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    public async Task The_code_stays_open_if_Run_is_pressed_while_the_engine_starts()
    {
        await using var site = await ServedSite.Start();
        var packs = new TaskCompletionSource();
        site.Packs = packs.Task;

        // The site has no recording of this run, so it opens only when the engine has started.
        var link = ServedSite.LinkTo("""{"saved": {"setup": {"name": "paxos", "steered": true, "values": {"ballots": 3}}}}""");
        var page = await site.Open(link);
        await page.Shows("run-player.loading");
        await page.Press("Code");
        await page.Shows("run-code .view-line");
        await page.ClickAsync("run-code button:text-is('Run')");
        packs.SetResult();

        await page.Shows("run-code [role=status]", "The lab's own version runs.");
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    public async Task A_short_line_that_a_paste_removes_stays_as_a_version()
    {
        await using var site = await ServedSite.Start();
        var settings = new SettingsDesk("#akka");
        var page = await site.Open(settings.Address);
        var random = new Random(1);
        await settings.Replace(page, random);
        await settings.Work(page, random);
        var line = Assert.Single(await settings.Read(page));

        await settings.Replace(page, random);

        Assert.Empty(await settings.Read(page));
        await page.Press("Your work");
        await page.ClickAsync(".versions li:has(button:text-is('Open')) summary");
        await page.Shows(".versions", line);
    }

    [ProgramFact("chromium", "chromium")]
    public async Task A_text_that_was_edited_further_makes_room_in_a_full_storage()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open("#exercise/mutex");
        await Write(page, $"// {new string('a', 2000)}");
        await page.ReloadAsync();
        await page.Shows(".editor", "aaa");
        await page.EvaluateAsync("localStorage.setItem('spare', 'x'.repeat(500))");
        await page.EvaluateAsync(FillStorage);
        await page.EvaluateAsync("localStorage.removeItem('spare')"); // There is room for the edit, but not for a second version.
        await page.FocusAsync(PlaygroundSteps.SourceText);
        await page.Keyboard.InsertTextAsync("// further ");

        await (await page.OpenTab(page.Url)).Shows(".editor", "further");
        await Assertions.Expect(page.Locator(".unkept")).ToBeHiddenAsync();
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    public async Task Watch_returns_to_the_branches_after_Check_and_a_reload()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open("#raft");
        await page.Shows(".headline", "leads");
        await page.Press("Pause");
        await page.Type("node kill n1");
        await page.Press("Back");
        await page.Shows(".headline", "3 of 3 up");
        await page.Type("node kill n2");
        var branches = await page.InnerTextAsync(".branches");
        Assert.Contains("B:", branches, StringComparison.Ordinal);

        await page.Press("Code");
        await page.Press("Check");
        await page.Shows(".steered");
        await page.ReloadAsync();
        await page.Press("Watch");
        await Assertions.Expect(page.Locator(".branches")).ToHaveTextAsync(branches, new() { UseInnerText = true, Timeout = 60_000 });
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    public async Task A_blocked_storage_is_said_and_the_page_still_has_the_versions()
    {
        await using var site = await ServedSite.Start();
        var page = await site.OpenAsNewcomer("#exercise/mutex");
        await page.AddInitScriptAsync(BlockStorage);
        await page.ReloadAsync();
        await Write(page, "// mine");
        await page.Shows(".unkept", "blocks storage");
        await page.Press("Reset…");
        await page.Press("Reset");
        await page.Press("Your work");
        await page.Press("Open");
        await page.Shows(".editor", "mine");
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    public async Task Steps_that_need_the_readers_code_wait_for_Run_after_a_reload()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open("#code/paxos");
        await page.ClickAsync("[role=tab]:text-is('Proposer.cs')");
        await page.Replace("Quorums.Majority(acceptors.Count);", "1;");
        await page.Press("Check");
        await page.Press("Play it");
        await page.Shows("run-verdict", "is broken");

        for (var reload = 0; reload < 2; reload++)
        {
            await page.ReloadAsync();
            await page.Shows("page-notice", "only as far as it still goes");
        }

        await page.ClickAsync("run-code .primary");
        await page.Shows("run-verdict", "is broken");
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    public async Task Each_tab_downloads_its_own_text_and_Reset_brings_back_the_senders()
    {
        var link = ServedSite.LinkTo("""
            {"saved": {"setup": {"name": "akka"}}, "folder": {"kind": "program", "name": "dropped"},
             "edits": {"Program.cs": "// sent", "Other.cs": "// sent too"}}
            """);
        await using var site = await ServedSite.Start();
        var page = await site.Open(link);
        await page.Shows(".editor", "sent");
        var other = await page.OpenTab(page.Url);
        await other.ClickAsync("[role=tab]:text-is('Other.cs')");
        await Write(other, "// theirs");
        await Write(page, "// mine");
        Assert.Equal(["// mine", "// sent too"], (await page.DownloadFiles()).Values);

        var again = await page.OpenTab(page.Url);
        await again.Shows("page-notice", "which you have changed");
        await again.Press("Reset…");
        await again.Press("Reset");
        Assert.Equal(["// sent", "// sent too"], (await again.DownloadFiles()).Values);
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    public async Task New_program_begins_one_and_keeps_the_last()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open("#new");
        await Write(page, "// the last one");
        await page.ClickAsync(".new-program");
        await page.Shows("page-notice", "Your earlier one is under");
        await page.Shows("program-console", "The total is 3.");
        await page.Press("Your work");
        await page.Press("Open");
        await page.Shows(".editor", "the last one");
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    public async Task Only_what_was_played_has_a_tick_and_the_last_screen_survives_a_reload()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open("#lesson/locks/2");
        await PlayUntil(page, "[data-phase=finished]");
        await page.ReloadAsync();
        await page.Shows(".screen", "Still to play: Level 1");
        await page.ClickAsync(Levels);
        Assert.Equal(["Build a lock ✓"], await page.Locator(".levels li:has(.good)").AllInnerTextsAsync());

        await page.Press("A lost update");
        await page.IsAtStep(1);
        await PlayUntil(page, "[data-phase=finished]");
        await page.Shows(".screen", "The lesson is done.");
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    public async Task Playing_a_level_again_keeps_the_ticks_and_the_place()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open("#lesson/raft");
        await PlayUntil(page, ":has(.place :text('Level 3'))");
        await page.ClickAsync(Levels);
        await page.ClickAsync(".levels button");
        await page.IsAtStep(1);
        await page.ClickAsync(Levels);
        await Assertions.Expect(page.Locator(".levels li:has(.good)")).ToHaveCountAsync(2);

        await page.Visit("#");
        await page.ClickAsync(".begin a:has-text('Continue: Raft, level 3')");
        await page.Shows(Levels, "Level 3");
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    public async Task Text_in_a_lessons_editor_survives_a_reload_and_Show_me()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open("#lesson/akka-patterns");
        await PlayUntil(page, "[data-phase=goal]:has(.editing:not([hidden]))");
        await Write(page, "// my attempt");
        await page.ReloadAsync();
        await page.Shows("[data-phase=goal] .editor", "my attempt");
        await page.Press("Show me");
        await page.Shows("[data-phase=seen]");
        await page.Press("Your work");
        await page.Press("Open");
        await page.Shows("[data-phase=goal] .editor", "my attempt");
        Assert.Empty(site.Errors);
    }

    /// <summary>Types over all of the open file.</summary>
    private static async Task Write(IPage page, string text)
    {
        await page.Shows(".editor .view-line");
        await page.FocusAsync(PlaygroundSteps.SourceText);
        await page.Keyboard.PressAsync("Control+a");
        await page.Keyboard.InsertTextAsync(text);
    }

    private static async Task PlayUntil(IPage page, string state)
    {
        await page.PhaseAtRest();
        while (await page.Locator($".lesson{state}").CountAsync() == 0)
        {
            await page.ClickAsync(".lesson .forward");
            await page.PhaseAtRest();
        }
    }
}
