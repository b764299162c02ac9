using System.Diagnostics;
using System.IO.Compression;
using System.Text;
using ActorLab.Specs.Live;
using ActorLab.Specs.Seeded;
using Microsoft.Playwright;

namespace ActorLab.Specs.Playground;

/// <summary>Programs that a reader pastes into the published playground, or drops on it.</summary>
public sealed class DroppedProgramSpecs
{
    private const string Output = "program-console li";
    private const string Settings = """{ "ApiKey": "s3cr3tvalue" }""";

    private const string Program = """
        using var system = Akka.Actor.ActorSystem.Create("shop");
        Console.WriteLine($"Grüße, {Names.First}: {File.ReadAllText("appsettings.json")}");
        """;

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "CI")]
    public async Task The_new_program_runs_and_so_does_one_that_is_pasted_over_it()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open();
        await page.ClickAsync(".begin a[href='#new']");
        await page.Shows(Output, "The total is 3.");
        await page.Press("Save as spec");
        await page.Shows("dialog pre", "The total is 3.");
        await page.Keyboard.PressAsync("Escape");
        Assert.DoesNotContain("cluster", await page.InnerTextAsync("body"), StringComparison.OrdinalIgnoreCase);

        await page.ClickAsync(".editor .view-lines");
        await page.Keyboard.PressAsync("Control+a");
        await page.Keyboard.InsertTextAsync("""class Pasted { static void Main() => Console.WriteLine("Mine runs."); }""");
        await page.ClickAsync("run-code .primary");
        await page.Shows(Output, "Mine runs.");
        await page.Shows(".ending:not(.bad)", "exit code 0");
        await page.Shows("run-code [role=status]", "has run to its end");

        var other = await page.RunAndWaitForPopupAsync(() => page.EvaluateAsync("() => { open(location.href); }"));
        await other.Replace("Mine runs.", "Theirs runs.");
        await page.Shows("page-notice", "Another tab has changed Program.cs");
        await page.ReloadAsync();
        await page.Shows(".editor", "Mine runs.");
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task The_saved_spec_of_the_new_program_passes_until_the_program_throws()
    {
        await using var site = await ServedSite.Start();
        using var place = new Workplace();
        var page = await site.Open("#new");
        await page.Shows(Output, "The total is 3.");
        await page.Press("Save as spec");
        var download = await page.RunAndWaitForDownloadAsync(() => page.Press("Save the test project"));
        await ZipFile.ExtractToDirectoryAsync(await download.PathAsync(), place.Folder);
        Assert.Matches("Passed: +1,", await place.Run(0, Test()));

        place.Write("src/Program.cs", """throw new InvalidOperationException("No total today");""");
        Assert.Contains("No total today", await place.Run(1, Test()), StringComparison.Ordinal);

        static ProcessStartInfo Test() => new("dotnet", ["test", "--disable-build-servers"]);
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task A_zip_runs_without_its_clutter_and_its_secrets_reach_a_link_only_by_choice()
    {
        var zip = ZipOf(
            (@"Shop\Program.cs", Encoding.UTF8.GetBytes(Program.ReplaceLineEndings("\r\n"))),
            ("Shop/Names.cs", [0xff, 0xfe, .. Encoding.Unicode.GetBytes("""static class Names { public const string First = "Zoë"; }""")]),
            ("Shop/appsettings.json", [0xef, 0xbb, 0xbf, .. Encoding.UTF8.GetBytes(Settings)]),
            ("Shop/.env", [.. "A=1"u8]), ("Shop/obj/Junk.cs", [.. "junk"u8]), ("Shop/data.bin", [1, 0, 0, 0]),
            ("__MACOSX/Shop/._Program.cs", [0, 5]));
        await using var site = await ServedSite.Start();
        var page = await site.Open();
        await Drop(page, "shop.zip", zip);
        await page.Shows(Output, "Grüße, Zoë");
        await page.Shows("page-notice", "such files hold secrets: .env.");
        await page.Shows("page-notice", "not UTF-8 text: data.bin.");

        var files = await page.DownloadFiles();
        Assert.Equal(["Names.cs", "Program.cs", "appsettings.json"], files.Keys.Order(StringComparer.Ordinal));
        Assert.Equal(Program, files["Program.cs"]);

        var masked = await site.Open(await page.Link());
        Assert.Equal("""{ "ApiKey": "***" }""", (await masked.DownloadFiles())["appsettings.json"]);
        await page.Press("Share");
        await page.Shows(".secrets", "s3cr3tvalue");
        await page.Shows(".carried-settings", """{ "ApiKey": "***" }""");
        await page.UncheckAsync(".secrets input");
        var whole = await site.Open(new Uri(await page.InputValueAsync(".link-field")).Fragment);
        Assert.Equal(Settings, (await whole.DownloadFiles())["appsettings.json"]);

        await Drop(page, "other.zip", ZipOf(("Shop/Program.cs", [.. """Console.WriteLine("Second.");"""u8])));
        await page.Shows(Output, "Second.");
        await page.Visit("#dropped/shop");
        await page.ReloadAsync();
        await page.Shows(".editor", "Grüße");
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task A_refused_drop_gets_one_sentence_and_changes_nothing()
    {
        var small = ZipOf(("Program.cs", Encoding.UTF8.GetBytes(Program)));
        var encrypted = small.ToArray();
        encrypted[DirectoryOf(encrypted) + 8] |= 1;
        var bomb = ZipOf(("Program.cs", new byte[11 << 20]));
        bomb.AsSpan(DirectoryOf(bomb) + 24, 4).Clear(); // It claims to be empty.
        await using var site = await ServedSite.Start();
        var page = await site.Open("#puzzles/akka");
        await page.Shows(".puzzles");
        foreach (var (bytes, sentence) in new[]
        {
            (small[..^30], "damaged"), (encrypted, "is encrypted"), (bomb, "unpacks to more than 10 MiB"),
            (new byte[(20 << 20) + 1], "larger than 20 MiB"), (ZipOfEmptyFiles(5_001), "more than 5,000 files"),
            (ZipOfEmptyFiles(201), "takes 200 files"), (ZipOf(("README.md", [.. "Hello"u8])), "no C#"),
            (ZipOf(("Program.cs", Encoding.Latin1.GetBytes(Program))), "Program.cs is not UTF-8 text"),
        })
        {
            await Drop(page, "bad.zip", bytes);
            await page.Shows("page-notice", sentence);
            Assert.EndsWith("#puzzles/akka", page.Url, StringComparison.Ordinal);
        }

        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task The_reader_chooses_among_the_programs_of_a_folder_and_drops_new_settings_on_them()
    {
        const string Status = "run-code [role=status]";
        var project = """
            <Project Sdk="Microsoft.NET.Sdk.Worker"><ItemGroup><PackageReference Include="Dapper" /></ItemGroup></Project>
            """u8.ToArray();
        await using var site = await ServedSite.Start();
        var page = await site.Open();
        await Drop(page, "appsettings.json", [.. "{}"u8]);
        await page.Shows("page-notice", "These are only settings.");

        await Drop(page, "town.zip", ZipOf(
            ("Town/Archive/Archive.csproj", project), ("Town/Archive/Program.cs", [.. "using Dapper; return 0;"u8]),
            ("Town/Bakery/Bakery.csproj", project), ("Town/Bakery/appsettings.json", [.. "[\"rye\"]"u8]),
            ("Town/Bakery/Program.cs", [.. """Console.WriteLine(File.ReadAllText("appsettings.json"));"""u8]),
            ("Town/Cinema/Cinema.csproj", project), ("Town/Cinema/Program.cs", [.. """Console.WriteLine("Lights out.");"""u8])));
        await page.Shows("run-code .mistake", "Archive is left out.");
        await page.Shows(Output, "Lights out.");

        await page.ClickAsync("[aria-label='Run only Archive']");
        await page.Shows(Status, "It cannot run in the tab.");

        await page.ClickAsync("[aria-label='Run only Bakery']");
        await page.Shows(Status, "has run to its end");
        await Drop(page, "appsettings.json", [.. "[\"spelt\"]"u8]);
        await page.Shows(Output, "spelt");

        await page.ReloadAsync();
        await page.ClickAsync("run-code .primary");
        await page.Shows(Output, "spelt");
        Assert.Equal("Bakery/Bakery.csproj", await page.Locator(".programs :checked").InputValueAsync());
        Assert.Empty(site.Errors);
    }

    private static int DirectoryOf(byte[] zip) => zip.AsSpan().LastIndexOf("PK\u0001\u0002"u8);

    private static byte[] ZipOfEmptyFiles(int count) =>
        ZipOf([.. Enumerable.Range(0, count).Select(number => ($"{number}.cs", Array.Empty<byte>()))]);

    private static byte[] ZipOf(params (string Path, byte[] Content)[] files)
    {
        using var bytes = new MemoryStream();
        using (var zip = new ZipArchive(bytes, ZipArchiveMode.Create))
        {
            foreach (var (path, content) in files)
            {
                using var entry = zip.CreateEntry(path).Open();
                entry.Write(content);
            }
        }

        return bytes.ToArray();
    }

    private static async Task Drop(IPage page, string name, byte[] content)
    {
        await page.Shows("main > :not([hidden])");
        await page.EvaluateAsync(
            """
            ([name, base64]) => {
              const dataTransfer = new DataTransfer();
              dataTransfer.items.add(new File([Uint8Array.from(atob(base64), letter => letter.charCodeAt(0))], name));
              document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
            }
            """,
            new[] { name, Convert.ToBase64String(content) });
    }
}
