using System.Net;
using System.Xml.Linq;
using ActorLab.Specs.Live;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Playwright;

namespace ActorLab.Specs.Playground;

/// <summary>A run leaves the playground: embedded in another site, as a picture or a video, and as the text of an issue.</summary>
[Trait("Tier", "CI")]
public sealed class TakeAlongSpecs
{
    private const string Program = """
        {"saved": {"setup": {"name": "akka"}}, "folder": {"kind": "program", "name": "dropped"},
         "edits": {"Program.cs": "// ```\nSystem.Console.WriteLine(\"hello\");\n"}}
        """;

    [ProgramFact("chromium", "chromium")]
    public async Task A_level_in_a_page_of_another_origin_is_a_picture_until_it_is_touched()
    {
        await using var site = await ServedSite.Start();
        var page = await site.OpenAsNewcomer("#lesson/paxos");
        await page.IsAtStep(1);
        await using var blog = await Blog(await EmbedOf(page));
        await page.GotoAsync("about:blank");
        site.Served.Clear();

        await page.GotoAsync(blog.Urls.First());
        var frame = page.FrameLocator("iframe");
        Assert.Contains("acceptor", await frame.Locator("img").GetAttributeAsync("src"), StringComparison.Ordinal);
        Assert.True(await frame.Locator("img").EvaluateAsync<bool>("image => image.decode().then(() => image.naturalWidth > 500)"));
        Assert.All(site.Served, file => Assert.Contains("/embed.", file.Path, StringComparison.Ordinal));

        await frame.Locator("button").ClickAsync();
        await frame.Locator("[data-phase=goal] .flight:has-text('v2')").ClickAsync();
        await frame.Locator(".screen:has-text('Goal reached')").WaitForAsync();
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task The_code_of_an_embed_waits_for_Run_and_stays_text_in_an_issue()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open(ServedSite.LinkTo(Program));
        await page.Shows(".editor .view-lines", "hello");
        await using var blog = await Blog(await EmbedOf(page));
        await page.Press("Copy as an issue");
        var issue = await page.InputValueAsync("textarea.text-field");
        Assert.Contains("Akka.NET 1.5.", issue, StringComparison.Ordinal);
        Assert.Contains("````csharp\n// ```\nSystem.Console.WriteLine(\"hello\");\n````", issue, StringComparison.Ordinal);

        await page.GotoAsync(blog.Urls.First());
        site.Served.Clear();
        await page.FrameLocator("iframe").Locator("button").ClickAsync();
        await page.FrameLocator("iframe").Locator("page-notice:has-text('only when you press Run')").WaitForAsync();
        await page.FrameLocator("iframe").Locator(".editor .view-lines:has-text('hello')").WaitForAsync();
        Assert.DoesNotContain(site.Served, file => file.Path.Contains("/engine/", StringComparison.Ordinal));

        await page.GotoAsync($"{site.Address}embed.html#1/cut-short");
        await page.Shows("[role=alert]", "This link is damaged");
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    public async Task A_masked_secret_that_a_program_has_thrown_reaches_neither_an_issue_nor_an_embed()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open(ServedSite.LinkTo("""
            {"saved": {"setup": {"name": "akka"}}, "folder": {"kind": "program", "name": "dropped"},
             "edits": {"Program.cs": "throw new System.Exception(\"Server=db;Password=Tr0ub4dor\");"}}
            """));
        await page.Shows(".editor .view-lines", "Tr0ub4dor");
        await page.Press("Run");
        await page.Shows("run-view .centre", "Tr0ub4dor");
        await using var blog = await Blog(await EmbedOf(page));
        await page.Press("Copy as an issue");
        var issue = await page.InputValueAsync("textarea.text-field");
        Assert.Contains("nodes = 1", issue, StringComparison.Ordinal);
        Assert.DoesNotContain("Tr0ub4dor", issue, StringComparison.Ordinal);

        await page.GotoAsync(blog.Urls.First());
        Assert.DoesNotContain("Tr0ub4dor", await page.FrameLocator("iframe").Locator("button").InnerHTMLAsync(), StringComparison.Ordinal);
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task A_run_is_saved_as_pictures_and_a_video_and_its_issue_has_its_faults()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open("#raft");
        await page.Shows("run-player .headline", "leads");
        await page.Type("node kill n1");
        await page.Press("Share");
        await page.Press("Copy as an issue");
        Assert.Matches(@"(?s)\(http://.+#1/.+seed = \d+.+\d s  node kill n1", await page.InputValueAsync("textarea.text-field"));

        Assert.Superset(new HashSet<string> { "n1", "n2", "n3", "term 1" }, WordsOf(await page.Save("Save as SVG")));
        Assert.Equal("PNG"u8.ToArray(), File.ReadAllBytes(await page.Save("Save as PNG"))[1..4]);

        await page.Press("Record a video");
        await page.Shows(".recording", "2 s");
        var video = await page.RunAndWaitForDownloadAsync(() => page.ClickAsync(".recording"));
        Assert.Matches(@"^raft\.(mp4|webm)$", video.SuggestedFilename);
        Assert.True(new FileInfo(await video.PathAsync()).Length > 5_000);

        await page.Keyboard.PressAsync("d");
        Assert.Superset(new HashSet<string> { "n1", "server", "boot" }, WordsOf(await page.Save("Save as SVG")));
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task A_figure_of_a_chapter_is_a_still_that_runs_when_it_is_touched()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open("#read/raft");
        await page.Locator("iframe.still").First.ScrollIntoViewIfNeededAsync();
        var figure = page.Locator("iframe.still").First.ContentFrame;
        Assert.True(await figure.Locator("img").EvaluateAsync<bool>("image => image.decode().then(() => image.naturalWidth > 200)"));
        await figure.Locator("button").ClickAsync();
        await figure.Locator(".headline:has-text('leads')").WaitForAsync();
        Assert.Empty(site.Errors);
    }

    private static async Task<string> EmbedOf(IPage page)
    {
        await page.Press("Share");
        await page.Press("Embed");
        return await page.InputValueAsync("input.text-field");
    }

    /// <summary>Only a browser can show HTML within an SVG, so there must be none.</summary>
    private static HashSet<string> WordsOf(string svg)
    {
        var elements = XDocument.Load(svg).Descendants().ToList();
        Assert.DoesNotContain(elements, element => element.Name.LocalName is "foreignObject" or "script" or "style");
        return [.. elements.Where(element => element.Name.LocalName == "text").Select(text => text.Value)];
    }

    /// <summary>Somebody else's page, on a port of its own.</summary>
    private static async Task<WebApplication> Blog(string html)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        var blog = builder.Build();
        blog.Run(context =>
        {
            context.Response.ContentType = "text/html; charset=utf-8";
            return context.Response.WriteAsync(html);
        });
        await blog.StartAsync();
        return blog;
    }
}
