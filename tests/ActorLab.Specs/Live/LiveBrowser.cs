using System.Collections.Concurrent;
using ActorLab.Specs.Processes;
using Microsoft.Playwright;

namespace ActorLab.Specs.Live;

/// <summary>Debian's Chromium, for the live pages of labs.</summary>
internal sealed class LiveBrowser(IPlaywright playwright, IBrowser browser) : IAsyncDisposable
{
    /// <summary>What the pages threw, and what their policies forbade.</summary>
    public ConcurrentQueue<string> Errors { get; } = [];

    public static async Task<LiveBrowser> Start()
    {
        var playwright = await Playwright.CreateAsync();
        return new LiveBrowser(playwright, await playwright.Chromium.LaunchAsync(new() { ExecutablePath = "/usr/bin/chromium" }));
    }

    /// <summary>Opens a link in a browser profile of its own. Without animations, which would take the nodes' processor.</summary>
    /// <param name="link">The address.</param>
    /// <param name="prepare">A script that runs before those of each page.</param>
    public async Task<IPage> Open(string link, string? prepare = null)
    {
        var page = await browser.NewPageAsync(new() { ViewportSize = new() { Width = 1280, Height = 720 }, ReducedMotion = ReducedMotion.Reduce });
        page.Context.SetDefaultTimeout((float)LabProcess.StartLimit.TotalMilliseconds);
        page.PageError += (_, error) => Errors.Enqueue(error);
        page.Context.Page += (_, tab) => tab.PageError += (_, error) => Errors.Enqueue(error);
        page.Console += (_, message) =>
        {
            if (message.Type == "error" && !message.Text.StartsWith("Failed to load resource", StringComparison.Ordinal))
            {
                Errors.Enqueue(message.Text);
            }
        };
        if (prepare is not null)
        {
            await page.AddInitScriptAsync(prepare);
        }

        await page.GotoAsync(link);
        return page;
    }

    public async ValueTask DisposeAsync()
    {
        await browser.DisposeAsync();
        playwright.Dispose();
    }
}

/// <summary>What a user does on the live page.</summary>
internal static class LiveSteps
{
    public static async Task<string> NewLink(this LabProcess lab) => (await lab.Pbm("live link")).Output.Trim();

    public static async Task Shows(this IPage page, string selector, string text = "")
    {
        try
        {
            await page.Locator(selector, new() { HasText = text }).First.WaitForAsync();
        }
        catch (TimeoutException)
        {
            Assert.Fail($"No {selector} showed \"{text}\". The page says:\n{await page.InnerTextAsync("body")}");
        }
    }

    /// <summary>Opens the page's menu first, if the button is there.</summary>
    public static async Task Press(this IPage page, string button)
    {
        var wanted = page.GetByRole(AriaRole.Button, new() { Name = button, Exact = true });
        var menu = page.Locator($".more:visible:has([popover]:not(:popover-open) button:text-is(\"{button}\")) > button");
        await wanted.Or(menu).First.WaitForAsync();
        if (await wanted.CountAsync() == 0 && await menu.CountAsync() > 0)
        {
            await menu.ClickAsync();
        }

        await wanted.ClickAsync();
    }

    /// <summary>Waits until the newest action is this command, and has succeeded.</summary>
    public static Task Did(this IPage page, string command) => page.Shows(".done li:first-child:has(.good)", $"pbm {command}");

    /// <summary>Writes through the form that a node's menu offers.</summary>
    public static async Task Put(this IPage page, string node, string key, string value, string timeout, string answer)
    {
        await page.ClickAsync($".node[data-node={node}]");
        await page.Press("Send it a command…");
        await page.FillAsync("[name=key]", key);
        await page.FillAsync("[name=value]", value);
        await page.FillAsync("[name=timeout]", timeout);
        await page.Press("Run");
        await page.Shows(".output", answer);
        await page.Keyboard.PressAsync("Escape");
    }

    public static async Task<string> Save(this IPage page, string button) =>
        await (await page.RunAndWaitForDownloadAsync(() => page.Press(button))).PathAsync();
}
