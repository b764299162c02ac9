using ActorLab.Specs.Live;
using Microsoft.Playwright;

namespace ActorLab.Specs.Playground;

/// <summary>What a reader does in a lesson of the playground.</summary>
internal static class TourSteps
{
    private const int MaxMoves = 100;
    private const string AtRest = ".lesson[data-phase]:not([data-phase=waiting], [data-phase=playing])";
    private const string Status = ".lesson > [role=alert]";

    private const string UnmatchedHighlights = """
        () => [...document.adoptedStyleSheets[0].cssRules].map(rule => rule.selectorText)
          .filter(selector => ![...document.querySelectorAll(selector)].some(part => part.checkVisibility()))
        """;

    private const string Marked = "() => [...document.adoptedStyleSheets[1].cssRules].map(rule => rule.selectorText).join()";

    /// <summary>
    /// Goes on until a selector matches. Each step must come true, and each highlight must be on something. Each goal must stay open
    /// while time passes, and must be reached by clicking what the hints mark.
    /// </summary>
    public static async Task TourUntil(this IPage page, string selector = ".lesson[data-phase=finished]")
    {
        await page.EmulateMediaAsync(new() { ReducedMotion = ReducedMotion.Reduce });
        while (true)
        {
            var phase = await page.PhaseAtRest();
            var screen = await page.InnerTextAsync(".lesson .screen");
            var unmatched = await page.EvaluateAsync<string[]>(UnmatchedHighlights);
            Assert.False(await page.IsVisibleAsync($"{Status}.bad"), $"{await page.InnerTextAsync(Status)} in: {screen}");
            Assert.True(unmatched.Length == 0, $"Nothing matches {string.Join(" or ", unmatched)} in: {screen}");
            if (await page.Locator(selector).CountAsync() > 0)
            {
                return;
            }

            await (phase == "goal" ? ReachGoal(page, screen) : page.ClickAsync(".lesson .forward"));
        }
    }

    public static Task IsAtStep(this IPage page, int number) =>
        page.Locator($"{AtRest}[data-step='{number}']").WaitForAsync(new() { Timeout = 300_000 });

    public static Task<string?> PhaseAtRest(this IPage page) =>
        page.Locator(AtRest).GetAttributeAsync("data-phase", new() { Timeout = 300_000 });

    private static async Task ReachGoal(IPage page, string screen)
    {
        if (await page.IsVisibleAsync("[data-line=wait]"))
        {
            await page.ClickAsync("[data-line=wait]");
            Assert.True(await page.PhaseAtRest() == "goal", $"Doing nothing reaches: {screen}");
            await page.Press("Undo");
        }

        for (var moves = 0; await page.PhaseAtRest() == "goal"; moves++)
        {
            Assert.True(moves < MaxMoves, $"The hints do not reach: {screen}");
            await FollowHint(page);
        }
    }

    private static async Task FollowHint(IPage page)
    {
        await page.Press("Hint");
        await page.Shows($"{Status}:is(.hinted, .dead-end)");
        if (!await page.IsVisibleAsync($"{Status}.marked"))
        {
            await page.Press("Hint");
            await page.Shows($"{Status}.marked");
        }

        var marked = await page.EvaluateAsync<string>(Marked);
        await page.Locator(marked).Locator("visible=true").First.ClickAsync();
        if (await page.IsVisibleAsync("dialog[open]"))
        {
            await page.Locator($"dialog[open] :is({marked})").First.ClickAsync();
        }
    }
}
