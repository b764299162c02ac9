using ActorLab.Specs.Pages;
using ActorLab.Specs.Processes;
using Deque.AxeCore.Commons;
using Microsoft.Playwright;

namespace ActorLab.Specs.Playground;

/// <summary>What must be true of how a page looks.</summary>
internal static class Looks
{
    private const string ThreeFrames = "async () => { for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame); }";

    /// <summary>The only frames are the engines' hidden sandboxes.</summary>
    private const string SeriousFindings = """
        async () => (await axe.run({ iframes: false, preload: false })).violations
          .filter(rule => rule.impact === "serious" || rule.impact === "critical").map(rule => `${rule.id}: ${rule.nodes[0].html}`)
        """;

    private const string CoveredActors = """
        () => [...document.querySelectorAll(".flight:not([data-message=current], [data-message=lost])")].flatMap(message => {
          const { left, right, top, bottom } = message.getBoundingClientRect();
          const isUnder = box => Math.min(right, box.right) - Math.max(left, box.left) > 1
            && Math.min(bottom, box.bottom) - Math.max(top, box.top) > 1;
          return [...document.querySelectorAll(".actor :is(.body, .label > *)")].filter(part => isUnder(part.getBoundingClientRect()))
            .map(part => `${message.title} covers ${part.textContent}`);
        })
        """;

    private static readonly string Legibility =
        File.ReadAllText(Path.Combine(PageSpecs.Root, "tests", "ActorLab.Specs", "Playground", "legibility.js"));

    /// <summary>On a phone and on a laptop, no text is under 12 px, clipped, or on top of another.</summary>
    public static async Task IsLegible(this IPage page)
    {
        foreach (var (width, height) in new[] { (390, 844), (1366, 768) })
        {
            await page.SetViewportSizeAsync(width, height);
            await page.EvaluateAsync(ThreeFrames).WaitAsync(LabProcess.StartLimit);
            var faults = await page.Locator("body").EvaluateAsync<string[]>(Legibility);
            Assert.True(faults.Length == 0, $"{await page.TitleAsync()} at {width}×{height}: {string.Join("; ", faults)}");
        }
    }

    /// <summary>On a laptop, in an embed and on a phone, no message that waits is on top of an actor.</summary>
    public static async Task ShowsAllActors(this IPage page)
    {
        foreach (var (width, height) in new[] { (390, 844), (760, 560), (1280, 800) })
        {
            await page.SetViewportSizeAsync(width, height);
            await page.EvaluateAsync(ThreeFrames).WaitAsync(LabProcess.StartLimit);
            var covered = await page.EvaluateAsync<string[]>(CoveredActors);
            Assert.True(covered.Length == 0, $"{await page.TitleAsync()} at {width}×{height}: {string.Join("; ", covered)}");
        }
    }

    /// <summary>axe-core finds nothing serious, in dark or light.</summary>
    public static async Task IsAccessible(this IPage page)
    {
        if (!await page.EvaluateAsync<bool>("'axe' in globalThis"))
        {
            await page.EvaluateAsync(new BundledAxeScriptProvider().GetScript());
        }

        foreach (var scheme in new[] { ColorScheme.Dark, ColorScheme.Light })
        {
            await page.EmulateMediaAsync(new() { ColorScheme = scheme });
            var serious = await page.EvaluateAsync<string[]>(SeriousFindings).WaitAsync(LabProcess.StartLimit);
            Assert.True(serious.Length == 0, $"{await page.TitleAsync()}, {scheme}: {string.Join("; ", serious)}");
        }
    }
}
