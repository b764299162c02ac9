using System.Buffers.Text;
using System.Diagnostics;
using System.IO.Compression;
using System.Net;
using System.Net.Sockets;
using System.Text.RegularExpressions;
using ActorLab.Specs.Live;
using ActorLab.Specs.Seeded;
using Microsoft.Playwright;

namespace ActorLab.Specs.Playground;

/// <summary>What leaves the playground with a reader's program: its link, issue, embed and picture, and its spec, which is run.</summary>
public sealed class SavedProgramSpecs
{
    private const string Output = "program-console li";
    private const string Spec = "SavedProgramSpec.cs";

    private static readonly string Programs = Path.Combine(AkkaSteps.ProgramsFolder, "..", "SavedPrograms");

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task No_secret_leaves_the_page_unless_it_is_unmasked_and_the_link_still_runs()
    {
        await using var site = await ServedSite.Start();
        var page = await SignIn(site);
        await page.Press("Share");
        var link = new Uri(await page.InputValueAsync(".link-field")).Fragment;
        Assert.Equal(6, await page.Locator(".secrets input:checked").CountAsync());
        Assert.DoesNotContain("have not run", await page.InnerTextAsync("dialog"), StringComparison.Ordinal);
        await page.Press("Copy as an issue");
        var issue = await page.InputValueAsync("textarea[aria-label=Issue]");
        await page.Press("Embed");
        var embed = Unpacked(await page.InputValueAsync("[aria-label=HTML]"));
        var saved = await page.RunAndWaitForDownloadAsync(() => page.Press("Save as SVG"));
        var picture = await File.ReadAllTextAsync(await saved.PathAsync());
        Assert.Contains("Started: *** ***", picture, StringComparison.Ordinal);
        Assert.All([Unpacked(link), issue, embed, Unpacked($"#{Regex.Match(embed, @"1/[\w-]+")}"), picture], text =>
            Assert.DoesNotContain("TigerOf", text, StringComparison.Ordinal));

        await page.UncheckAsync(".secrets li:has-text('TigerOfJson') input");
        await page.Shows(".carried-settings", "TigerOfJson");
        Assert.Equal("TigerOfJson", Assert.Single(Regex.Matches(Unpacked(await page.InputValueAsync(".link-field")), @"Tiger\w+")).Value);
        await page.Keyboard.PressAsync("Escape");
        await WriteSettings(page, "shop.limiter.tokens = 30");
        await page.Press("Share");
        await page.Shows("dialog .warn", "Your last changes under Settings have not run");

        var other = await site.Open(link);
        await other.ClickAsync("run-code .primary");
        await other.Shows(Output, "Tokens: 20");
        await other.Shows(Output, "Signed in");
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task A_spec_has_no_secret_and_takes_them_from_its_environment()
    {
        await using var site = await ServedSite.Start();
        var page = await SignIn(site);
        using var place = await Save(page);
        Assert.Equal(8_000_000, (long)(await page.AskEngine("""{"do": "go", "time": 8000000}"""))["now"]!); // The page's run goes on.
        Assert.All(Directory.GetFiles(place.Folder, "*", SearchOption.AllDirectories), file =>
            Assert.DoesNotContain("TigerOf", File.ReadAllText(file), StringComparison.Ordinal));
        await Test(place, 0);

        // The program now fails unless it gets two secrets, one through its environment and one through its code.
        Edit(place, "src/Program.cs", "Console.Write(", """
            var both = Environment.GetEnvironmentVariable("DB_PASSWORD") + config.GetString("shop.db.password");
            if (both != "one!two") throw new Exception();
            Console.Write(
            """);
        Assert.Contains("DB_PASSWORD", await Test(place, 1), StringComparison.Ordinal);
        await Test(place, 0, ("DB_PASSWORD", "one!"), ("SHOP_DB_PASSWORD", "two"), ("MAIL_PASSWORD", "a \"quoted\" word"));
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "CI")]
    public async Task A_spec_keeps_the_settings_of_its_run_and_reaches_nothing_real()
    {
        using var real = new Workplace();
        real.Write("kept.txt", "mine");
        using var server = new TcpListener(IPAddress.Loopback, 0);
        server.Start();
        await using var site = await ServedSite.Start();
        var page = await Open(site, "outside");
        await RunSettings(page, "shop.currency = euros");
        await TypeLine(page, $"{real.Folder} {((IPEndPoint)server.LocalEndpoint).Port}");
        await page.Shows(Output, "Balance: 100 euros");

        using var place = await Save(page);
        Assert.Contains("\"Balance: 100 euros\"", Read(place, Spec), StringComparison.Ordinal);
        await Test(place, 0, ("OF_THE_USER", "something"));
        Assert.Equal("mine", File.ReadAllText(Assert.Single(Directory.GetFileSystemEntries(real.Folder))));
        Assert.Empty(Directory.GetFiles(place.Folder, "note.txt", SearchOption.AllDirectories));
        Assert.False(server.Pending());
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task A_spec_compares_numbers_and_order_but_not_what_differs_between_runs()
    {
        await using var site = await ServedSite.Start();
        var page = await Open(site, "racing");
        await page.GoToEnd();
        using var place = await Save(page);
        Assert.Contains("\"Order {*} of 2 items at {*}, with a die of {*}\"", Read(place, Spec), StringComparison.Ordinal);
        for (var run = 0; run < 5; run++)
        {
            await Test(place, 0);
        }

        var original = Read(place, "src/Program.cs");
        foreach (var (text, with, failure) in new[]
        {
            ("_sum += number", "_sum += number + 1000", "did not print"),
            ("Name, _sum)", "Name, _sum * 10)", "answers 3"),
            ("Console.WriteLine(\"Good-bye\");", "Console.WriteLine(\"Good-bye\\nGood-bye\");", "printed 10 lines, and not 9"),
            ("Console.WriteLine($\"The total is {(await Task.WhenAll(sums)).Sum()}.\");\nConsole.WriteLine(\"Good-bye\");",
                "Console.WriteLine($\"Good-bye\\nThe total is {(await Task.WhenAll(sums)).Sum()}.\");", "after \"The total is 6.\""),
        })
        {
            place.Write("src/Program.cs", original);
            Edit(place, "src/Program.cs", text, with);
            Assert.Contains(failure, await Test(place, 1), StringComparison.Ordinal);
        }
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task The_specs_of_programs_with_remoting_and_with_queries_pass()
    {
        await using var site = await ServedSite.Start();
        foreach (var (name, folder, line) in new[]
        {
            ("remoting", Programs, "Twice 21 is 42"), ("sql-journal", AkkaSteps.ProgramsFolder, "all: 1,20,30."),
        })
        {
            var page = await Open(site, name, folder);
            await page.GoToEnd();
            using var place = await Save(page);
            Assert.Contains(line, Read(place, Spec), StringComparison.Ordinal);
            await Test(place, 0);
        }
    }

    private static async Task<IPage> Open(ServedSite site, string name, string? folder = null)
    {
        var page = await site.Open("#akka");
        await page.Press("Code");
        await page.Drop(name, folder ?? Programs);
        return page;
    }

    private static async Task<IPage> SignIn(ServedSite site)
    {
        var page = await Open(site, "signing-in");
        await RunSettings(page, "shop.limiter.tokens = 20\nshop.api-key = TigerOfSettings");
        await TypeLine(page, "TigerOfUser");
        await page.Shows(Output, "Signed in");
        return page;
    }

    private static async Task WriteSettings(IPage page, string hocon)
    {
        if (!await page.IsVisibleAsync("akka-settings"))
        {
            await page.Press("Settings");
        }

        await page.ClickAsync("akka-settings .view-lines");
        await page.Keyboard.PressAsync("Control+a");
        await page.Keyboard.InsertTextAsync(hocon);
    }

    private static async Task RunSettings(IPage page, string hocon)
    {
        await WriteSettings(page, hocon);
        await page.ClickAsync("akka-settings .primary");
        await page.WaitForFunctionAsync("""() => document.querySelector("run-player[data-subject=akka]").backend.saved?.setup.hocon""");
    }

    private static async Task TypeLine(IPage page, string line)
    {
        await page.GoToSecond(1);
        await page.FillAsync("program-console input", line);
        await page.PressAsync("program-console input", "Enter");
        await page.Shows(Output, line);
        await page.GoToEnd();
    }

    private static async Task<Workplace> Save(IPage page)
    {
        var place = new Workplace();
        await page.Press("Save as spec");
        await page.WaitForSelectorAsync("dialog .primary", new() { Timeout = 240_000 });
        var download = await page.RunAndWaitForDownloadAsync(() => page.Press("Save the test project"));
        await ZipFile.ExtractToDirectoryAsync(await download.PathAsync(), place.Folder);
        return place;
    }

    private static Task<string> Test(Workplace place, int exit, params (string Name, string Value)[] variables)
    {
        var start = new ProcessStartInfo("dotnet", ["test", "--disable-build-servers"]);
        foreach (var (name, value) in variables)
        {
            start.Environment[name] = value;
        }

        return place.Run(exit, start);
    }

    private static string Read(Workplace place, string file) => File.ReadAllText(Path.Combine(place.Folder, file));

    private static void Edit(Workplace place, string file, string text, string with)
    {
        Assert.Contains(text, Read(place, file), StringComparison.Ordinal);
        place.Write(file, Read(place, file).Replace(text, with, StringComparison.Ordinal));
    }

    /// <summary>The JSON in the first link of a text.</summary>
    private static string Unpacked(string text)
    {
        var bytes = Base64Url.DecodeFromChars(Regex.Match(text, @"#1/([\w-]+)").Groups[1].Value);
        using var reader = new StreamReader(new ZLibStream(new MemoryStream(bytes), CompressionMode.Decompress));
        return reader.ReadToEnd();
    }
}
