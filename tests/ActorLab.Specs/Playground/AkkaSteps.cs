using System.IO.Compression;
using System.Text.Json.Nodes;
using ActorLab.Specs.Live;
using Microsoft.Playwright;

namespace ActorLab.Specs.Playground;

/// <summary>Drives the Akka cluster of a page without waiting for its clock.</summary>
internal static class AkkaSteps
{
    private const string Backend = """document.querySelector("akka-player").backend""";

    /// <summary>Sends a request to the engine, and leaves the page as it is.</summary>
    public static async Task<JsonNode> AskEngine(this IPage page, string request) => JsonNode.Parse(
        await page.EvaluateAsync<string>($"async request => JSON.stringify(await {Backend}.ask(JSON.parse(request)))", request))!;

    /// <summary>Pauses at a time, before or after the one that is shown.</summary>
    public static async Task GoToSecond(this IPage page, int second)
    {
        await page.Shows("akka-stage .node");
        await page.EvaluateAsync($$"""second => ({{Backend}}.pause(), {{Backend}}.tryTo({ do: "go", time: second * 1e6 }))""", second);
        await page.Shows(".clock", $"{second}.0 s");
    }

    /// <summary>Presses Download, and gives the text of each file in the zip, by path.</summary>
    public static async Task<Dictionary<string, string>> DownloadFiles(this IPage page)
    {
        var download = await page.RunAndWaitForDownloadAsync(() => page.Press("Download"));
        await page.Shows("dialog", "dotnet run");
        await page.Keyboard.PressAsync("Escape");
        await using var zip = await ZipFile.OpenReadAsync(await download.PathAsync());
        var files = new Dictionary<string, string>();
        foreach (var entry in zip.Entries)
        {
            using var reader = new StreamReader(await entry.OpenAsync());
            files[entry.FullName] = await reader.ReadToEndAsync();
        }

        return files;
    }

    public static async Task<string> TraceHash(this IPage page) => (string)(await page.AskEngine("""{"do": "report"}"""))["traceHash"]!;
}
