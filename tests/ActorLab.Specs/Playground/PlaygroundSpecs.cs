using System.Text.Json.Nodes;
using ActorLab.Lab;
using ActorLab.Simulation;
using ActorLab.Specs.Live;
using ActorLab.Specs.Processes;
using ActorLab.Workbench;

namespace ActorLab.Specs.Playground;

/// <summary>The playground in a real browser.</summary>
[Trait("Tier", "CI")]
public sealed class PlaygroundSpecs
{
    [ProgramFact("chromium", "chromium")]
    public async Task A_browser_that_refuses_the_worker_is_told_so()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open();
        var sandbox = await File.ReadAllTextAsync(Path.Combine(ServedSite.Folder, "play", "sandbox.html"));
        await page.RouteAsync("**/sandbox.html", route => route.FulfillAsync(new()
        {
            ContentType = "text/html",
            Body = sandbox.Replace("worker-src blob:", "worker-src 'none'", StringComparison.Ordinal),
        }));

        await page.ReloadAsync();
        await page.Visit("#raft");

        await page.Shows("page-notice", "refused to start the playground's web worker");
    }

    [ProgramFact("chromium", "chromium")]
    public async Task A_new_reader_watches_Raft_breaks_it_goes_back_and_shares_the_run()
    {
        await using var site = await ServedSite.Start();
        var engineMayLoad = new TaskCompletionSource();
        site.Packs = engineMayLoad.Task;
        var page = await site.Open();
        await page.ClickAsync(".gallery a[href='#raft']");
        await page.Shows("run-steps li", "election timer expires");
        engineMayLoad.SetResult();

        await page.Press("More");
        await page.SelectOptionAsync(".more [aria-label=Speed]", "fastest");
        await page.Keyboard.PressAsync("Escape");
        await page.Shows(".headline", "leads, 3 of 3 up");
        await page.Press("Pause");
        await page.Press("Kill the leader");
        await page.Shows(".headline", "2 of 3 up");
        Assert.InRange(site.Served.Sum(file => file.Bytes), 1, 5_000_000);
        await page.Press("Back");
        await page.Shows(".headline", "3 of 3 up");
        await page.FillAsync(".prompt input", "raft put colour <img/src=x>");
        await page.PressAsync(".prompt input", "Enter");
        await page.Shows(".done li:first-child:not(:has(.good))", "Waiting for n1");
        await page.Shows("run-steps li", "<img/src=x>");
        await page.Press("Compare…");
        await page.Shows(".sheet td", "down");
        await page.Keyboard.PressAsync("Escape");
        await page.Press("Diagram");
        await page.Shows(".whole h2", "The run so far");
        await page.Keyboard.PressAsync("Escape");

        await page.Press("Log of steps");
        var steps = await page.InnerTextAsync("run-steps");
        var other = await site.Open(await page.Link());
        await page.ReloadAsync();
        await page.Shows(".branches", "B:");
        await page.Press("Be the network");
        await page.Shows(".steered run-offers button");
        await page.Press("Watch");
        await page.Shows(".branches", "B:");
        await page.ClickAsync("h1 a");
        await page.Shows(".gallery");
        await page.GoBackAsync();
        foreach (var again in new[] { other, page })
        {
            await again.Shows(".branches", "B:");
            await again.Press("Log of steps");
            Assert.Equal(steps, await again.InnerTextAsync("run-steps"));
        }

        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task A_figure_follows_its_run_and_the_reader_plays_the_adversary()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open("#figure/two-phase-commit");
        await page.Shows("figure-tabs .warn", "IN DOUBT");
        await page.Press("Take over from here");
        await page.Shows(".steered figure-tabs .warn", "IN DOUBT");
        await page.Visit("#steer/first-come");
        await page.Press("Colour by valency");
        await page.Shows("figure-tabs p", "Bivalent initial configurations: 4 of 8");
        await page.Locator("figure-tabs .purple[role=button]").First.ClickAsync();
        await page.Shows("figure-tabs p", "This configuration is bivalent");
        Assert.Empty(site.Errors);
    }

    /// <summary>The CRDTs come last: for them the page leaves its trimmed engine, which is the one that could differ.</summary>
    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task Every_scenario_has_the_trace_hash_of_lab_simulate_and_can_be_steered()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open();
        var names = Classics.All.SelectMany(algorithm => algorithm.Families).Select(family => family.Name);
        foreach (var name in names.OrderBy(name => name == "crdt"))
        {
            Assert.DoesNotContain(site.Served, file => file.Path.Contains("whole", StringComparison.Ordinal));
            var time = TimeSpan.FromSeconds(1);
            var (scenario, options) =
                new SimulationRequest(name, new Dictionary<string, int>(), 3, time, time / 2, "all", null).Build(AlgorithmIndex.Known);
            var setup = $$"""{"name": "{{name}}", "seed": 3, "faults": "all", "users": "busy", "millis": 1000}""";
            await page.Visit(ServedSite.LinkTo($$$"""{"saved": {"setup": {{{setup}}}, "branches": [["@1000000"]]}}"""));
            await page.Shows(".ending", $"{Simulator.Run(scenario, options).TraceHash:x32}");
            await page.Press("Be the network");
            await page.Shows(".steered run-offers button");
        }

        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task A_puzzle_is_solved_with_hints_and_files_go_to_the_lab_and_come_from_it()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open("#puzzle/paxos:makes-up-a-value");
        await page.TourUntil(".lesson[data-phase=seen]");
        await page.ClickAsync(".lesson .more > button");
        await page.Press("Explore from here");
        await page.Shows("run-player .clock", "step 7");
        await page.Press("Share");
        var schedule = await page.Save("Save the steps as a file");
        var folder = LabProcess.NewFolder();
        var (counterexample, run) = (Path.Combine(folder, "found.json"), Path.Combine(folder, "run.json"));
        await FindsAViolation("replay", schedule, "--on-cluster");

        await FindsAViolation("check", "lock-naive", "--out", counterexample);
        await page.SetInputFilesAsync(".sheet[open] input[type=file]", counterexample);
        await page.Shows("run-verdict summary", "MutualExclusion is broken");
        await FindsAViolation("simulate", "single-decree-paxos:makes-up-a-value", "--runs", "20", "--out", run);
        await page.Press("Share");
        await page.SetInputFilesAsync(".sheet[open] input[type=file]", run);
        await page.Shows(".ending", $"{JsonNode.Parse(await File.ReadAllTextAsync(run))!["traceHash"]}");
        await File.WriteAllTextAsync(run, (await File.ReadAllTextAsync(run))[..200]);
        await page.Press("Share");
        await page.SetInputFilesAsync(".sheet[open] input[type=file]", run);
        await page.Shows("page-notice", "This file is not a complete run");
        Directory.Delete(folder, recursive: true);
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task A_search_shows_its_progress_and_is_undecided_when_it_is_stopped()
    {
        await using var site = await ServedSite.Start();
        var page =
            await site.Open(ServedSite.LinkTo("""{"saved": {"setup": {"name": "paxos", "steered": true, "values": {"ballots": 3}}}}"""));
        await page.Press("Can it still break?");
        await page.Shows(".answer", "states so far");
        await page.Press("Stop");
        await page.Shows(".answer", "Stopped, so it is undecided");
        await page.Press("Step");
        await page.Shows(".clock", "step 1");
    }

    [ProgramFact("chromium", "chromium")]
    public async Task Code_in_a_link_runs_only_when_asked_and_costs_at_most_its_worker()
    {
        await using var site = await ServedSite.Start();
        var template = JsonNode.Parse(await File.ReadAllTextAsync(Path.Combine(ServedSite.Folder, "sources", "own.json")))!;
        var link = new JsonObject
        {
            ["folder"] = new JsonObject { ["kind"] = "own", ["name"] = "own" },
            ["edits"] = new JsonObject { ["mylock.cs"] = $"{template["mylock.cs"]}".Replace("return new(queue);", "return nothing;") },
        };
        var page = await site.Open(ServedSite.LinkTo(link.ToJsonString()));
        await page.Shows("page-notice", "This link carries code");
        Assert.DoesNotContain(site.Served, file => file.Path.Contains("compiler", StringComparison.Ordinal));
        await page.ClickAsync("run-code button:text-is('Run')");
        await page.Shows(".results", "The name 'nothing' does not exist");

        await page.Replace("return nothing;", "while (true) Math.Abs(1);");
        await page.ClickAsync("run-code button:text-is('Run')");
        await page.Shows("page-notice", "a role may loop for ever");
        await page.ReloadAsync();
        await page.Replace("while (true) Math.Abs(1);", "return state; // forgets");
        await page.ClickAsync("button:text-is('Check')");
        await page.Shows(".answer", "Mutual Exclusion can break");
        await page.Press("Share");
        await page.SetInputFilesAsync(".sheet[open] input[type=file]", Path.Combine(ServedSite.Folder, "figures.json"));
        await page.Shows("page-notice", "is not a replay file");
        await page.Press("Can it still break?");
        await page.Press("Play it");
        await page.Shows(".editor .ran");
        await page.Shows("run-verdict summary", "Mutual Exclusion is broken");
        await page.Replace("return state; // forgets", "return new(queue);");
        await page.Shows(".whose", "an earlier version of your code");

        var engines = page.Workers.Where(worker => worker.Url.StartsWith("blob:", StringComparison.Ordinal)).ToList();
        Assert.NotEmpty(engines);
        foreach (var engine in engines)
        {
            const string Reach =
                "address => Promise.any([fetch(address, { mode: 'no-cors' }), import(address)]).then(() => true, () => false)";
            Assert.False(await engine.EvaluateAsync<bool>(Reach, $"{site.Address}from-the-worker"));
        }

        Assert.DoesNotContain(site.Served, file => file.Path.EndsWith("from-the-worker", StringComparison.Ordinal));
    }

    [ProgramFact("chromium", "chromium")]
    public async Task Links_of_the_first_form_open_and_bad_ones_get_a_sentence()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open();
        var watched = ServedSite.LinkTo("""
            {"saved": {"setup": {"name": "raft", "steered": false, "values": {"servers": 5}, "seed": 1, "faults": "none", "users": "calm",
            "millis": 10000, "world": {}}, "branches": [["@400000 node kill n2", "@500000"]], "branch": 0}}
            """);
        var steered = ServedSite.LinkTo("""
            {"saved": {"setup": {"name": "paxos", "steered": true, "world": {"crashes": 1}}, "branches": [["start", "n3 crashes"]]}}
            """);
        (string Link, string Where, string Says)[] visits =
        [
            (watched, ".headline", "4 of 5 up"),
            (watched[..^9], "page-notice", "This link is damaged"),
            (steered, "run-steps", "n3 crashes"),
            (ServedSite.LinkTo(new string(' ', 50_000_000)), "page-notice", "too much for a link"),
            ("#2/abc", "page-notice", "a newer playground"),
            (ServedSite.LinkTo("""{"saved": {"setup": {"name": "<b>x</b>"}}}"""), "page-notice", "nothing called “<b>x</b>”"),
            (ServedSite.LinkTo("""{"saved": {"setup": {"name": "raft", "values": {"servers": 99}}}}"""), "page-notice", "out of range"),
            (ServedSite.LinkTo("""{"saved": {"setup": {"name": "generals"}, "branches": [["@0 node kill n2", "@9000000"]]}}"""),
                "run-verdict summary", "IC2 fails, because 2 of 4 generals are faulty"),
            ("#lock-peterson", ".variables", "turn"),
        ];
        foreach (var (link, where, says) in visits)
        {
            await page.Visit(link);
            await page.Shows(where, says);
        }

        Assert.Empty(site.Errors);
    }

    private static async Task FindsAViolation(params string[] arguments)
    {
        var error = new StringWriter();
        Assert.Equal((1, ""), (await LabCommandLine.Run(arguments, error), $"{error}"));
    }
}
