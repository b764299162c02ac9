using System.Buffers.Text;
using System.Collections.Concurrent;
using System.IO.Compression;
using System.Net;
using System.Text;
using ActorLab.Specs.Live;
using ActorLab.Specs.Seeded;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.FileProviders;
using Microsoft.Playwright;

namespace ActorLab.Specs.Playground;

/// <summary>
/// The published playground in a subfolder of a plain web server, which compresses nothing and sets no policy, and a browser.
/// </summary>
internal sealed class ServedSite : IAsyncDisposable
{
    private const string Subfolder = "/some/folder";

    private readonly WebApplication _server;
    private LiveBrowser _browser = null!;

    private ServedSite()
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        _server = builder.Build();
        _server.Use(async (context, next) =>
        {
            await (context.Request.Path.Value!.Contains("/engine/", StringComparison.Ordinal) ? Packs : Task.CompletedTask);
            await next(context);
            Served.Enqueue((context.Request.Path, context.Response.ContentLength ?? 0));
        });
        var files = new PhysicalFileProvider(Folder);
        _server.UseDefaultFiles(new DefaultFilesOptions { FileProvider = files, RequestPath = Subfolder });
        _server.UseStaticFiles(new StaticFileOptions { FileProvider = files, RequestPath = Subfolder, ServeUnknownFileTypes = true });
    }

    public static string Folder { get; } = Path.Combine(AppContext.BaseDirectory, "published-playground");

    /// <summary>Fills <see cref="Folder"/>, once for all specs.</summary>
    public static Lazy<Task> Published { get; } = new(Publish);

    public ConcurrentQueue<(string Path, long Bytes)> Served { get; } = [];

    /// <summary>The engine's files are not served before this is done.</summary>
    public Task Packs { get; set; } = Task.CompletedTask;

    public string Address => $"{_server.Urls.First()}{Subfolder}/";

    /// <summary>What the pages threw, and what their policies forbade.</summary>
    public IEnumerable<string> Errors => _browser.Errors;

    public static async Task<ServedSite> Start()
    {
        await Published.Value;
        var site = new ServedSite();
        await site._server.StartAsync();
        site._browser = await LiveBrowser.Start();
        return site;
    }

    /// <summary>The fragment of a link of the first form.</summary>
    public static string LinkTo(string json)
    {
        using var packed = new MemoryStream();
        using (var deflate = new ZLibStream(packed, CompressionLevel.Optimal))
        {
            deflate.Write(Encoding.UTF8.GetBytes(json));
        }

        return $"#1/{Base64Url.EncodeToString(packed.ToArray())}";
    }

    /// <summary>For a reader who has opened the console on an earlier visit.</summary>
    public Task<IPage> Open(string fragment = "") =>
        _browser.Open(Address + fragment, "if (window === top) localStorage.setItem('actorlab.console', 'open')");

    public Task<IPage> OpenAsNewcomer(string fragment = "") => _browser.Open(Address + fragment);

    public async ValueTask DisposeAsync()
    {
        await _browser.DisposeAsync();
        await _server.DisposeAsync();
    }

    private static async Task Publish()
    {
        if (Directory.Exists(Folder))
        {
            Directory.Delete(Folder, recursive: true);
        }

        using var place = new Workplace { Limit = TimeSpan.FromMinutes(15) };
        await place.Lab(0, "play", "--out", Folder);
    }
}

/// <summary>What a reader does in the playground.</summary>
internal static class PlaygroundSteps
{
    /// <summary>The element of the editor that takes the keys.</summary>
    public const string SourceText = ".editor [aria-label^='Source text']";

    /// <summary>Follows a link without loading the page again.</summary>
    public static Task Visit(this IPage page, string fragment) => page.EvaluateAsync("hash => { location.hash = hash; }", fragment);

    /// <summary>Opens an address in a new tab of the same profile, which shares nothing else with this one.</summary>
    public static async Task<IPage> OpenTab(this IPage page, string address)
    {
        var tab = await page.Context.RunAndWaitForPageAsync(() => page.EvaluateAsync("to => { open(to, '_blank', 'noopener'); }", address));
        await tab.WaitForLoadStateAsync();
        return tab;
    }

    public static Task HasOpened(this IPage page, string name) =>
        page.WaitForFunctionAsync("name => document.title.startsWith(`${name} `)", name);

    public static async Task Type(this IPage page, string command)
    {
        await page.FillAsync(".prompt input", command);
        await page.PressAsync(".prompt input", "Enter");
        await page.Did(command);
    }

    public static async Task<string> Link(this IPage page)
    {
        await page.Press("Share");
        var link = await page.InputValueAsync(".link-field");
        await page.Keyboard.PressAsync("Escape");
        return link[link.IndexOf('#', StringComparison.Ordinal)..];
    }

    /// <summary>Selects a text with the editor's own search, and types over it.</summary>
    public static async Task Replace(this IPage page, string text, string with)
    {
        await page.Shows(".editor .view-lines");
        await page.FocusAsync(SourceText); // A click could hit the completions of the last replacement.
        await page.Keyboard.PressAsync("Control+Home");
        await page.Keyboard.PressAsync("Control+f");
        await page.FillAsync(".editor .find-part textarea", text);
        await page.WaitForSelectorAsync(".editor .matchesCount:has-text('1 of 1')", new() { State = WaitForSelectorState.Attached });
        await page.Keyboard.PressAsync("Escape");
        await page.Keyboard.InsertTextAsync(with);
    }
}
