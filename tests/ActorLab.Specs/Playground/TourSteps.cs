using ActorLab.Specs.Live;
using Microsoft.Playwright;

namespace ActorLab.Specs.Playground;

/// <summary>What a reader does in a lesson of the playground.</summary>
internal static class TourSteps
{
    private const string AtRest = ".lesson[data-phase]:not([data-phase=waiting], [data-phase=playing])";

    private const string UnmatchedHighlights = """
        () => [...document.adoptedStyleSheets[0].cssRules].map(rule => rule.selectorText)
          .filter(selector => ![...document.querySelectorAll(selector)].some(part => part.checkVisibility()))
        """;

    /// <summary>Goes on until a selector matches. Each step must come true, and each highlight must be on something.</summary>
    public static async Task TourUntil(this IPage page, string selector = ".lesson[data-phase=finished]")
    {
        await page.EmulateMediaAsync(new() { ReducedMotion = ReducedMotion.Reduce });
        while (true)
        {
            var step = await page.Locator(AtRest).InnerTextAsync(new() { Timeout = 300_000 });
            var unmatched = await page.EvaluateAsync<string[]>(UnmatchedHighlights);
            Assert.True(await page.InnerTextAsync(".lesson [role=alert]") == "", step);
            Assert.True(unmatched.Length == 0, $"Nothing matches {string.Join(" or ", unmatched)} in: {step}");
            if (await page.Locator(selector).CountAsync() > 0)
            {
                return;
            }

            await page.ClickAsync(".lesson [aria-keyshortcuts=ArrowRight]");
        }
    }

    public static Task IsAtStep(this IPage page, int number) => page.Shows(AtRest, $"Step {number} of");
}
