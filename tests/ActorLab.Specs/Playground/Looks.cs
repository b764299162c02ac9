using ActorLab.Specs.Pages;
using Deque.AxeCore.Commons;
using Deque.AxeCore.Playwright;
using Microsoft.Playwright;

namespace ActorLab.Specs.Playground;

/// <summary>What must be true of how a page looks.</summary>
internal static class Looks
{
    private static readonly string Legibility =
        File.ReadAllText(Path.Combine(PageSpecs.Root, "tests", "ActorLab.Specs", "Playground", "legibility.js"));

    /// <summary>On a phone and on a laptop, no text is under 12 px, clipped, or on top of another.</summary>
    public static async Task IsLegible(this IPage page)
    {
        foreach (var (width, height) in new[] { (390, 844), (1366, 768) })
        {
            await page.SetViewportSizeAsync(width, height);
            await page.EvaluateAsync("async () => { for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame); }");
            var faults = await page.Locator("body").EvaluateAsync<string[]>(Legibility);
            Assert.True(faults.Length == 0, $"{await page.TitleAsync()} at {width}×{height}: {string.Join("; ", faults)}");
        }
    }

    /// <summary>axe-core finds nothing serious, in dark or light.</summary>
    public static async Task IsAccessible(this IPage page)
    {
        foreach (var scheme in new[] { ColorScheme.Dark, ColorScheme.Light })
        {
            await page.EmulateMediaAsync(new() { ColorScheme = scheme });
            var result = await page.RunAxe(new AxeRunOptions { Iframes = false });
            var serious = result.Violations.Where(rule => rule.Impact is "serious" or "critical")
                .Select(rule => $"{rule.Id}: {rule.Nodes[0].Html}").ToList();
            Assert.True(serious.Count == 0, $"{await page.TitleAsync()}, {scheme}: {string.Join("; ", serious)}");
        }
    }
}
