using ActorLab.Specs.Live;
using Microsoft.Playwright;

namespace ActorLab.Specs.Playground.KeptWork;

/// <summary>What a new visit to an address must show.</summary>
internal enum Resumes
{
    /// <summary>A new run. Only a reload returns to the old one.</summary>
    Nothing,

    /// <summary>What this tab had there.</summary>
    OwnTab,

    /// <summary>What this tab has written there, or else what any tab wrote last.</summary>
    AnyTab,
}

/// <summary>An address at which a reader works, and what the reader can do there.</summary>
/// <param name="Address">With its #.</param>
/// <param name="Kind">Of its rows under "Your work"; null if its work is progress, which has no versions.</param>
/// <param name="Resumes">What a new visit shows.</param>
internal abstract record Desk(string Address, string? Kind, Resumes Resumes)
{
    /// <summary>Adds something to the work.</summary>
    public abstract Task Work(IPage page, Random random);

    /// <summary>Puts something else in the place of the work, as Reset and Show me do.</summary>
    public abstract Task Replace(IPage page, Random random);

    /// <summary>Waits until the page shows its work, and gives the pieces of that.</summary>
    public abstract Task<string[]> Read(IPage page);

    protected static async Task ClickOneOf(ILocator choices, Random random)
    {
        await choices.First.WaitForAsync();
        await choices.Nth(random.Next(await choices.CountAsync())).DispatchEventAsync("click"); // Messages may cover each other.
    }
}

/// <summary>An editor. Each piece of work is a comment of its own at the top of one file.</summary>
internal record TextDesk(string Address, string File) : Desk(Address, "code", Resumes.AnyTab)
{
    private const string Marks = """
        async editor => {
          for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
          return (editor.innerText.match(/mark\d+/g) ?? []).sort();
        }
        """;

    protected virtual string Panel => "run-code:visible";

    public override async Task Work(IPage page, Random random)
    {
        await Read(page);
        await page.Keyboard.InsertTextAsync($"// mark{random.Next()}\n");
    }

    public override async Task Replace(IPage page, Random random)
    {
        await page.Press("Reset…");
        await page.Press("Reset");
    }

    public override async Task<string[]> Read(IPage page)
    {
        await ShowText(page);
        await page.Shows($"{Panel} .view-line");
        await page.FocusAsync($"{Panel} {PlaygroundSteps.SourceText}");
        await page.Keyboard.PressAsync("Control+Home");
        return await page.Locator($"{Panel} .view-lines").EvaluateAsync<string[]>(Marks);
    }

    protected virtual Task ShowText(IPage page) => page.ClickAsync($"{Panel} [role=tab]:has-text('{File}')");
}

/// <summary>The HOCON of Akka's Settings.</summary>
internal sealed record SettingsDesk : TextDesk
{
    public SettingsDesk(string address)
        : base(address, "") => (Kind, Resumes) = ("settings", Resumes.Nothing);

    protected override string Panel => "akka-settings";

    public override async Task Replace(IPage page, Random random)
    {
        await Read(page);
        await page.Keyboard.PressAsync("Control+a");
        await page.Keyboard.InsertTextAsync($"// {new string('-', 100)}\nakka.loglevel = INFO\n");
    }

    protected override async Task ShowText(IPage page)
    {
        await page.Shows("run-player[data-subject=akka].running");
        if (!await page.IsVisibleAsync(Panel))
        {
            await page.Press("Settings");
        }
    }
}

/// <summary>A run of an algorithm. Its pieces are the ways to each of the reader's steps, in all branches.</summary>
internal sealed record RunDesk(string Address, bool IsSteered) : Desk(Address, "run", Resumes.Nothing)
{
    private const string Ways = """
        () => {
          const player = document.querySelector("run-player.running:not([aria-busy=true])");
          const { setup, branches } = player?.backend.saved ?? {};
          const steps = branches?.map(moves => moves.filter(move => move.includes(" ")));
          const ways = steps?.flatMap(moves => moves.map((_, last) => moves.slice(0, last + 1).join("; ")));
          return ways && [...new Set([JSON.stringify(setup), ...ways])].sort();
        }
        """;

    public override async Task Work(IPage page, Random random)
    {
        await page.EvaluateAsync("document.querySelector('run-player').backend.pause()");
        await Read(page);
        var back = page.Locator("run-transport button:text-is('Back'):enabled");
        var offers = page.Locator("run-offers button:visible");
        if ((random.Next(3) == 0 || (IsSteered && await offers.CountAsync() == 0)) && await back.CountAsync() > 0)
        {
            await back.DispatchEventAsync("click"); // The next step begins a branch.
            await Read(page);
        }

        await (IsSteered ? ClickOneOf(offers, random) : page.Type($"partition isolate n{random.Next(1, 4)}"));
    }

    public override async Task Replace(IPage page, Random random)
    {
        await page.Press("Settings");
        var input = page.Locator(IsSteered ? "[name='set acceptors']" : "[name=seed]");
        await input.FillAsync(await input.InputValueAsync() == "3" ? "4" : "3");
        await page.Press("Apply");
        await page.Locator("dialog").WaitForAsync(new() { State = WaitForSelectorState.Detached });
    }

    /// <summary>Asks the checker, and returns to the work.</summary>
    public async Task Check(IPage page)
    {
        if (!await page.IsVisibleAsync("run-code"))
        {
            await page.Press("Code");
        }

        await page.Press("Check");
        await page.Shows(".answer > *");
        if (!IsSteered)
        {
            await page.Press("Watch");
            await page.Shows("run-variants button:visible", "Be the network");
        }
    }

    public override async Task<string[]> Read(IPage page) => await (await page.WaitForFunctionAsync(Ways)).JsonValueAsync<string[]>();
}

/// <summary>A puzzle whose goal is too far away for a few random moves. Its one piece is all that the stage shows.</summary>
internal sealed record PuzzleDesk(string Address) : Desk(Address, "lesson", Resumes.OwnTab)
{
    private const string Moves = "[data-phase=goal] actor-stage :is(button[data-move], .flight)";

    public override async Task Work(IPage page, Random random)
    {
        await (await page.Locator(Moves).CountAsync() > 0 ? ClickOneOf(page.Locator(Moves), random) : page.Press("Undo"));
        await page.Keyboard.PressAsync("Escape"); // A message with several fates opens a menu.
    }

    public override async Task Replace(IPage page, Random random)
    {
        if (random.Next(2) == 0)
        {
            await page.Press("Show me");
            await page.Shows("[data-phase=seen]");
        }

        await page.Press("Start over");
    }

    public override async Task<string[]> Read(IPage page)
    {
        var phase = await page.PhaseAtRest();
        var labels = await page.Locator(Moves).EvaluateAllAsync<string[]>("moves => moves.map(move => move.ariaLabel).sort()");
        return [$"{phase}: {string.Join("; ", labels)}"];
    }
}

/// <summary>A lesson of the course. Work plays one whole level, and exactly the levels that were played have ticks, in all tabs.</summary>
internal sealed record LessonDesk(string Address) : Desk(Address, null, Resumes.OwnTab)
{
    private const string Chooser = ".lesson .place button:enabled";

    /// <summary>The others are puzzles.</summary>
    private const int Levels = 3;

    private readonly SortedSet<int> _played = [];

    public override async Task Work(IPage page, Random random)
    {
        var level = await Choose(page, random);
        var label = await page.InnerTextAsync(Chooser);
        while (await page.PhaseAtRest() != "finished" && await page.InnerTextAsync(Chooser) == label)
        {
            await page.ClickAsync(".lesson .forward");
        }

        _played.Add(level);
    }

    public override Task Replace(IPage page, Random random) => Choose(page, random);

    public override async Task<string[]> Read(IPage page)
    {
        var phase = await page.PhaseAtRest();
        await page.ClickAsync(Chooser);
        var levels = await page.Locator(".levels li").AllInnerTextsAsync();
        await page.Keyboard.PressAsync("Escape");
        Assert.Equal(_played, Enumerable.Range(0, Levels).Where(level => levels[level].Contains('✓', StringComparison.Ordinal)));
        return [$"{phase} at step {await page.GetAttributeAsync(".lesson", "data-step")}"];
    }

    private static async Task<int> Choose(IPage page, Random random)
    {
        var level = random.Next(Levels);
        await page.ClickAsync(Chooser);
        await page.Locator(".levels button").Nth(level).ClickAsync();
        await page.PhaseAtRest();
        return level;
    }
}
