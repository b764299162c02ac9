using System.IO.Compression;
using System.Text.Json.Nodes;
using ActorLab.Specs.Live;
using ActorLab.Specs.Pages;
using ActorLab.Specs.Seeded;
using Microsoft.Playwright;

namespace ActorLab.Specs.Playground;

/// <summary>A reader's own Akka.NET programs in the published playground.</summary>
public sealed class OwnActorsSpecs
{
    private const string Status = "run-code [role=status]";

    private static readonly string Examples = Path.Combine(PageSpecs.Root, "docs", "examples", "Actors");

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "CI")]
    public async Task A_reply_before_Persist_loses_a_write_under_the_same_faults_and_its_link_shows_the_code_first()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open(ServedSite.LinkTo("""
            {"saved": {"setup": {"name": "akka"}, "branches": [["@10000000 bank balance account-1", "@12000000 journal fail",
              "@12000000 bank deposit account-1 100", "@13000000 journal heal", "@26000000 bank balance account-1", "@27000000"]]}}
            """));
        await page.Shows("run-verdict.holds");
        await ReplyEarly(page);
        await page.Shows(".whose", "the lab's version");
        await Run(page);
        await page.Shows(Status, "Your version runs");
        await page.Press("Finish and check");
        await page.Shows("run-verdict.broken", "For key account-");

        var link = await page.Link();
        site.Served.Clear();
        var fresh = await site.Open(link);
        await fresh.Shows(".editor", "return;");
        await fresh.Shows("page-notice", "This link carries code");
        Assert.DoesNotContain(site.Served, file => file.Path.Contains("/engine/", StringComparison.Ordinal));
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task Each_puzzle_is_broken_by_its_faults_and_solved_by_its_fix_but_not_by_doing_less()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open("#akka/lost-deposit");
        await page.Shows("akka-puzzle", "Not solved: Counter account is broken");
        await page.RunWith("App/Account.cs", "Sender.Tell(new Balance(_balance + deposit.Amount));", "");
        await page.Shows("akka-puzzle", "Not solved: Requests Are Answered is broken");
        await page.RunWith(
            "App/Account.cs", "private void Store", "private new void Persist<T>(T e, Action<T> then) => then(e); void Store");
        await page.Shows("akka-puzzle", "is broken");
        await page.RunWith("App/Teller.cs", "BalanceOf", "Read");
        await page.Shows("akka-puzzle", "Not solved: AppTest.cs did not compile");
        await page.EvaluateAsync("document.querySelector('run-code').work.reset()");
        await page.RunWith("AppTest.cs", "keys: 6", "keys: 1");
        await page.Shows("akka-puzzle", "Not solved: AppTest.cs grades the puzzle");
        await page.EvaluateAsync("localStorage.clear(); sessionStorage.clear()");

        var puzzles = JsonNode.Parse(File.ReadAllText(Path.Combine(Examples, "applications.json")))!.AsArray()
            .Where(application => application!["fix"] is not null && application["attack"] is null);
        foreach (var puzzle in puzzles)
        {
            await page.Visit("#puzzles/akka");
            await page.ClickAsync($"a[href='#akka/{puzzle!["name"]}']");
            await page.Shows($"akka-puzzle:has-text('{puzzle["title"]}')", "is broken");
            var fix = puzzle["fix"]!;
            await page.RunWith($"{fix["file"]}", $"{fix["wrong"]}", $"{fix["right"]}");
            await page.Shows("akka-puzzle", "Solved: all properties hold");
        }

        await page.Visit("#puzzles/akka");
        await page.Shows(".puzzles .good");
        Assert.Equal(5, await page.Locator(".puzzles .good").CountAsync());
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task Each_starting_point_shows_its_actors_and_their_log()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open("#puzzles/akka");
        foreach (var (name, actor, line) in new[]
        {
            ("two-actors", "ponger", "from n2"), ("supervisor", "worker", "Job 5 has failed"),
            ("singleton", "machine", "Issued ticket"), ("sharded-entity", "account-1", "which makes"),
        })
        {
            await page.Visit($"#akka/{name}");
            await page.Shows("program-stage .actor.of-own", actor);
            await page.GoToSecond(12);
            await page.Shows(name == "supervisor" ? "program-console li" : "akka-story li", line);
            await page.Shows("run-verdict:not(.broken)");
        }

        await page.Press("Code");
        await page.IsLegible();
        await page.IsAccessible();
        await page.Press("Code");
        await page.FillAsync(".prompt input", "client read account-1");
        await page.PressAsync(".prompt input", "Enter");
        await page.Shows(".done li", "Waiting for the nodes");
        await page.GoToSecond(14);
        await page.Did("client read account-1");
        await page.Press("Add a file…");
        await page.FillAsync("dialog input", "App/account");
        await page.Press("Add");
        await page.Shows("dialog .bad", "a name of its own");
        await page.FillAsync("dialog input", "App/Greeter");
        await page.Press("Add");
        await page.Replace("Akka.Actor", "Akka.Acter");
        await Run(page);
        await page.Shows("run-code .results", "Greeter.cs:1");
        await page.Press("Reset…");
        await page.Press("Reset");
        await page.Shows(Status, "The lab's own version runs");
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task An_actor_that_would_keep_the_thread_gets_one_sentence_and_its_text_is_kept()
    {
        const string Handler = "private void Work(Job job)\n    {";
        await using var site = await ServedSite.Start();
        var page = await site.Open("#akka/supervisor");
        await page.Shows(Status, "version runs");
        await page.RunWith("App/Actors.cs", "Receive<Job>(Work);", "ReceiveAsync<Job>(job => Task.Delay(-1));");
        await page.GoToSecond(25);
        await page.Shows("program-console li", "20 s in an await");
        await page.RunWith("App/Actors.cs", Handler, Handler + "Self.Tell(job); return;");
        await page.Shows("akka-progress", "The program is busy");
        await page.ClickAsync("akka-progress button");
        await page.Shows("run-transport .primary", "Play");
        foreach (var (code, sentence) in new[]
        {
            ("while (true) { try { while (true) { } } catch { } }", "is still in a loop"),
            ("int Deep(int n) => Deep(n + 1) + 1; Deep(0);", "has filled the stack"),
        })
        {
            await page.RunWith("App/Actors.cs", Handler, Handler + code);
            await page.Shows(".ending", $"of App/Actors.cs {sentence}");
        }

        await page.ReloadAsync();
        await page.Shows(Status, "This code has changes");
        await page.Replace("Deep(0);", "Thread.Sleep(100);");
        await Run(page);
        await page.Shows(Status, "Your version runs");
        await page.GoToSecond(5);
        await page.Shows("program-console li", "Job 2 is done");
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task Akkas_ordinary_APIs_work_with_new_message_types_and_the_run_repeats_in_a_branch_and_from_a_link()
    {
        var link = JsonNode.Parse("""
            {"folder": {"kind": "program", "name": "dropped"}, "edits": {}, "saved": {"branches": [["@16000000"]], "setup": {
              "name": "akka", "values": {"nodes": 2},
              "hocon": "akka.actor.deployment { /driver/pool { router = round-robin-pool, nr-of-instances = 3 } }"}}}
            """)!;
        link["edits"]!["Program.cs"] = File.ReadAllText(Path.Combine(PageSpecs.Root, "tests/ActorLab.Specs/Playground/akka-apis.cs.txt"));
        await using var site = await ServedSite.Start();
        var page = await site.Open(ServedSite.LinkTo(link.ToJsonString()));
        await Run(page);
        foreach (var line in new[] { "remote n2 True", "fsm 7", "pool 3", "deployed n2", "piped 42", "snapshot n2", "event later" })
        {
            await page.Shows("akka-story li", line);
        }

        await page.GoToSecond(14);
        await page.Type("node kill n2");
        await page.Shows("[data-node=n2] > .top .down");
        var fresh = await site.Open(await page.Link());
        await fresh.ClickAsync("akka-settings .primary");
        await fresh.Shows("[data-node=n2] > .top .down");
        Assert.Equal(await page.TraceHash(), await fresh.TraceHash());
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task The_downloaded_project_holds_in_a_simulation_until_it_replies_early()
    {
        await using var site = await ServedSite.Start();
        using var place = new Workplace { Limit = TimeSpan.FromMinutes(10) };
        var page = await site.Open("#code/akka");
        await Simulate("right", exit: 0);
        await page.Press("Code");
        await ReplyEarly(page);
        Assert.Contains("the adds before it sum to", await Simulate("wrong", exit: 1), StringComparison.Ordinal);

        async Task<string> Simulate(string folder, int exit)
        {
            var download = await page.RunAndWaitForDownloadAsync(() => page.Press("Download"));
            await page.Shows("dialog", "lab simulate --app AppTest.cs");
            await page.Keyboard.PressAsync("Escape");
            await ZipFile.ExtractToDirectoryAsync(await download.PathAsync(), Path.Combine(place.Folder, folder));
            return await place.Lab(exit, "simulate", "--app", $"{folder}/AppTest.cs", "--runs=3", "--threads=1", "--shrink-time=0");
        }
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task The_banks_download_has_the_settings_that_were_typed_and_code_of_an_earlier_example_opens_as_text()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open("#akka");
        await page.Press("Settings");
        await page.ClickAsync("akka-settings .view-lines");
        await page.Keyboard.PressAsync("Control+End");
        await page.Keyboard.InsertTextAsync("\nn1.akka.cluster.roles = [web]\n");
        await page.Press("Code");
        var bank = await page.DownloadFiles();
        Assert.Contains("n1.akka.cluster.roles = [web]", bank["App/bank.hocon"], StringComparison.Ordinal);
        Assert.DoesNotContain("App/BankSerializer.cs", bank.Keys);

        await page.EvaluateAsync("""localStorage.setItem("actorlab.code.1 actors singleton", '{"Mine.cs": "// mine"}')""");
        await page.Visit("#akka/singleton");
        await page.Shows(".editor", "// mine");
        var kept = await page.DownloadFiles();
        Assert.Equal("// mine", Assert.Single(kept).Value);
        await page.ClickAsync(".earlier a");
        await page.Shows("[role=tab]", "AppTest.cs");
        Assert.Empty(site.Errors);
    }

    private static async Task ReplyEarly(IPage page)
    {
        await page.Press("Code");
        await page.Replace("}));", "}); });");
        await page.Replace("deposit => Persist", "deposit => { Sender.Tell(new Balance(_balance + deposit.Amount)); Persist");
        await page.Replace("Apply(deposited);", "Apply(deposited); return;");
    }

    private static Task Run(IPage page) => page.ClickAsync("run-code .primary");
}
