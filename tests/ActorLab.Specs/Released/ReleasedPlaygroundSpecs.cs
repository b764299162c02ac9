using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using ActorLab.Lab;
using ActorLab.Specs.Applications;
using ActorLab.Specs.Live;
using ActorLab.Specs.Playground;
using Microsoft.Playwright;

namespace ActorLab.Specs.Released;

/// <summary>What readers have kept from the playground of versions 0.4.0 to 0.6.0.</summary>
[Trait("Tier", "CI")]
public sealed class ReleasedPlaygroundSpecs
{
    private const string Older = "ac84e4e3", Newer = "6b8edf5c", Newest = "56882af8";

    [ProgramFact("chromium", "chromium")]
    public async Task Each_link_shows_what_it_showed()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open();
        foreach (var (name, link) in Read(Older, "links.json"))
        {
            await page.Visit($"{link!["fragment"]}");
            if (name == "edited-code")
            {
                await page.Shows("page-notice", "This link carries code");
                await page.ClickAsync("run-code button:text-is('Run')");
            }

            var shown = link["shows"]!.AsObject();
            foreach (var (part, lines) in shown.Where(pair => pair.Key != "scenario"))
            {
                foreach (var line in $"{lines}".Split(" / "))
                {
                    await page.Shows(part == "figure" ? "figure-tabs" : $".{part}", line);
                }
            }

            Assert.Equal($"{shown["scenario"]}", await page.InputValueAsync("[aria-label='Scenario or mutant']"));
        }

        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    public async Task Code_that_the_browser_kept_compiles_and_still_has_its_mistake()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open();
        await RestoreStorage(page, Older);
        await page.Visit("#steer/paxos");
        await page.Shows(".steered run-offers button");
        await page.ClickAsync("button:text-is('Code')");
        await page.Shows(".editor .view-lines");
        await page.ClickAsync("button:text-is('Check')");
        await page.Shows(".answer", "A Chosen Value Stays can break");
    }

    /// <summary>What the cluster waits for is left out: it is an explanation, which a later version may put better.</summary>
    [ProgramFact("chromium", "chromium")]
    public async Task Each_link_leads_to_the_same_actors_and_nodes()
    {
        await using var site = await ServedSite.Start();
        foreach (var (name, link) in Read(Newer, "links.json").Where(link => link.Key != "akka-code"))
        {
            var page = await site.Open($"{link!["fragment"]}");
            if (name.StartsWith("akka-", StringComparison.Ordinal))
            {
                await page.Press("Run");
            }

            foreach (var (part, lines) in link["shows"]!.AsObject().Where(pair => pair.Key is not ("scenario" or "waits")))
            {
                var expected = $"{lines}".Replace("not judged", "not checked", StringComparison.Ordinal);
                await ShowsLines(page, part == "verdict" ? "run-verdict" : $".{part}", expected);
            }

            await page.Press("Fields");
            foreach (var (card, lines) in link["cards"]?.AsObject() ?? [])
            {
                // The first line names the role and the node, which may stand apart.
                var selector = card.Contains('/') ? $"[data-actor='{card}']" : $".node[data-node={card}]";
                var released = Array.FindAll($"{lines}".Split(" / "), line => name != "akka-settings" || !DependsOnCustomers(line));
                foreach (var word in released[0].Split(' '))
                {
                    await ShowsLines(page, selector, string.Join(" / ", released.Skip(1).Prepend(word)));
                }
            }

            await page.CloseAsync();
        }

        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    public async Task Actors_without_a_Main_open_as_text_and_lead_to_todays_example()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open($"{Read(Newer, "links.json")["akka-code"]!["fragment"]}");
        await page.Shows(".editor", "class Account");
        await page.Shows(".earlier", "Copy them into today's version");
        await Assertions.Expect(page.Locator("run-code .primary")).ToBeHiddenAsync();
        Assert.Equal(1055, (await page.DownloadFiles())["Account.cs"].Length);
        await page.ClickAsync(".earlier a");
        await page.Shows("[role=tab]", "AppTest.cs");
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    public async Task Each_link_to_a_program_or_a_lesson_shows_what_it_showed()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open();
        foreach (var (name, link) in Read(Newest, "links.json"))
        {
            await page.Visit($"{link!["fragment"]}");
            if (name is "new" or "dropped")
            {
                await page.Shows("page-notice", "This link carries code");
                await page.Press("Run");
            }

            foreach (var line in link["shows"]!.AsArray())
            {
                await ShowsLines(page, name is "new" or "dropped" ? "program-console" : "main", $"{line}");
            }
        }

        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    public async Task A_reader_has_the_same_progress_and_code()
    {
        await using var site = await ServedSite.Start();
        foreach (var release in new[] { Newer, Newest })
        {
            var page = await site.Open();
            await page.SetViewportSizeAsync(1280, 1400); // the editor draws only the lines that are in view
            await RestoreStorage(page, release);
            foreach (var (fragment, lines) in Read(release, "reader.json")["shows"]!.AsObject())
            {
                await page.Visit(fragment);
                await page.ReloadAsync();
                await ShowsLines(page, "body", $"{lines}".Replace("This code has changes", "changes", StringComparison.Ordinal));
            }

            await page.CloseAsync();
        }

        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task A_dropped_program_has_all_its_files_also_after_an_edit_was_taken_back()
    {
        var stored = Read(Newest, "localStorage.json")["actorlab.code.1 program dropped drop:till"];
        var files = JsonSerializer.Deserialize<Dictionary<string, string>>($"{stored}");
        await using var site = await ServedSite.Start();
        var page = await site.Open();
        await RestoreStorage(page, Newest);
        await page.Visit("#dropped/till");
        await page.Replace("The till has", "The drawer has");
        await page.Press("Your work");
        await page.ClickAsync(".versions li:has-text('from an earlier release'):visible button:text-is('Open')");
        await page.Shows(".editor", "The till has");
        Assert.Equal(files, await page.DownloadFiles());

        await page.Visit("#lesson/retries");
        await page.IsAtStep(2);
        Assert.Empty(site.Errors);
    }

    [Fact]
    public async Task A_saved_schedule_breaks_its_property_on_processes()
    {
        var error = new StringWriter();
        var exit = await LabCommandLine.Run(["replay", PathOf(Older, "schedule.json"), "--on-cluster"], error);
        Assert.Equal((1, ""), (exit, $"{error}"));
    }

    /// <summary>Waits until an element has these texts in this order. A later version may show more between them.</summary>
    /// <summary>A link stores faults and no requests, and today's customers send other ones. Those decide where the shards are.</summary>
    private static bool DependsOnCustomers(string line) =>
        Regex.IsMatch(line, @"^(accounts: \d+ shard.*|#\d+|buffers \d+ messages?|\d+ dead letters?)$");

    private static async Task ShowsLines(IPage page, string selector, string lines)
    {
        var pattern = string.Join(@"[\s\S]*", lines.Split(" / ").Select(line => Regex.Escape(line).Replace(@"\ ", @"\s+")));
        var wanted = new LocatorAssertionsToContainTextOptions { UseInnerText = true, Timeout = (float)Apps.Limit.TotalMilliseconds };
        await Assertions.Expect(page.Locator($"{selector}:visible").First).ToContainTextAsync(new Regex(pattern), wanted);
    }

    private static async Task RestoreStorage(IPage page, string release)
    {
        foreach (var (key, value) in Read(release, "localStorage.json"))
        {
            await page.EvaluateAsync("([key, value]) => localStorage.setItem(key, value)", new[] { key, $"{value}" });
        }
    }

    private static string PathOf(string release, string file) =>
        Path.Combine(AppContext.BaseDirectory, "released", release, "browser", file);

    private static JsonObject Read(string release, string file) => JsonNode.Parse(File.ReadAllText(PathOf(release, file)))!.AsObject();
}
