using System.IO.Compression;
using System.Text.Json.Nodes;
using ActorLab.Specs.Live;
using ActorLab.Specs.Pages;
using Microsoft.Playwright;

namespace ActorLab.Specs.Playground;

/// <summary>Drives the Akka cluster of a page without waiting for its clock.</summary>
internal static class AkkaSteps
{
    private const string Backend = """document.querySelector("run-player").backend""";

    public const string Expected = "expected.txt";

    public static readonly string ProgramsFolder = Path.Combine(PageSpecs.Root, "tests", "ActorLab.Specs", "Playground", "Programs");

    /// <summary>
    /// Opens a folder of <see cref="ProgramsFolder"/>. Its files end in <c>.txt</c>, so that the specs' own build leaves them alone.
    /// </summary>
    public static async Task Drop(this IPage page, string name, string? parent = null)
    {
        var folder = Path.GetFullPath(Path.Combine(parent ?? ProgramsFolder, name));
        using var bytes = new MemoryStream();
        await using (var zip = new ZipArchive(bytes, ZipArchiveMode.Create))
        {
            var files = Directory.GetFiles(folder, "*.txt", SearchOption.AllDirectories);
            foreach (var file in files.Where(file => Path.GetFileName(file) != Expected))
            {
                var path = Path.ChangeExtension(Path.GetRelativePath(parent ?? ProgramsFolder, file), null);
                await zip.CreateEntryFromFileAsync(file, path.Replace('\\', '/'));
            }
        }

        await page.Press("Open a program…");
        await page.SetInputFilesAsync(
            "dialog input[multiple]", new FilePayload { Name = $"{name}.zip", MimeType = "application/zip", Buffer = bytes.ToArray() });
        await page.WaitForFunctionAsync(
            """
            name => document.querySelector("run-code").work?.key.endsWith(`drop:${name}`)
              && /runs\.|to its end|ended early|not compile|not run/.test(document.querySelector("run-code [role=status]").textContent)
            """,
            name);
        await page.EvaluateAsync("""document.querySelector("run-player[data-subject=akka]").backend.pause()""");
    }

    public static IEnumerable<string> TextsIn(JsonNode? node) => node switch
    {
        JsonObject fields => fields.SelectMany(field => TextsIn(field.Value)),
        JsonArray items => items.SelectMany(TextsIn),
        _ => [$"{node}"],
    };

    /// <summary>Sends a request to the engine, and leaves the page as it is.</summary>
    public static async Task<JsonNode> AskEngine(this IPage page, string request) => JsonNode.Parse(
        await page.EvaluateAsync<string>($"async request => JSON.stringify(await {Backend}.ask(JSON.parse(request)))", request))!;

    /// <summary>Pauses at a time, before or after the one that is shown.</summary>
    public static async Task GoToSecond(this IPage page, int second)
    {
        await page.Shows(":is(akka-stage .node, program-stage):visible");
        await page.EvaluateAsync($$"""second => ({{Backend}}.pause(), {{Backend}}.tryTo({ do: "go", time: second * 1e6 }))""", second);
        await page.Shows(".clock", $"{second}.0 s");
    }

    /// <summary>Pauses when a short program has ended, or has long been idle.</summary>
    public static Task GoToEnd(this IPage page) =>
        page.EvaluateAsync($$"""() => ({{Backend}}.pause(), {{Backend}}.tryTo({ do: "go", time: 6e6 }))""");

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

    /// <summary>Runs the lab's version of a file with one replacement, which may span lines, unlike one in the editor's search.</summary>
    public static async Task RunWith(this IPage page, string file, string text, string with) => Assert.True(await page.EvaluateAsync<bool>(
        """
        ([file, text, replacement]) => {
          const code = document.querySelector("run-code");
          code.work.change(file, code.work.originals[file].replace(text, replacement));
          return code.work.isChanged && code.run();
        }
        """,
        new[] { file, text, with }));
}
