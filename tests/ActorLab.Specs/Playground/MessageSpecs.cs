using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using ActorLab.Specs.Live;
using ActorLab.Specs.Pages;
using Microsoft.Playwright;

namespace ActorLab.Specs.Playground;

/// <summary>The messages of real actors in the published playground: seen, followed and held.</summary>
public sealed partial class MessageSpecs(ITestOutputHelper output)
{
    private const string Ending = ".trail [role=status]";

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task Recording_and_stepping_by_messages_leave_the_run_as_it_is()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open("#akka");
        await page.GoToSecond(1);

        var unwatched = await HashOfRun(records: false, steps: 0);
        Assert.Equal(unwatched, await HashOfRun(records: true, steps: 0));
        Assert.Equal(unwatched, await HashOfRun(records: true, steps: 12));
        Assert.Contains("Deposit", await Reply(page, "message list Deposit"));
        Assert.Contains("balance", await Reply(page, "actor fields Account"), StringComparison.OrdinalIgnoreCase);

        // The publication that n3 misses is the same object that n1's subscriber gets.
        await Go(page, 25);
        var troubles = await Reply(page, "message list TicketIssued --show troubles");
        Assert.Contains("n3 is down", troubles);
        Assert.DoesNotContain("to display", troubles);

        async Task<string> HashOfRun(bool records, int steps)
        {
            await page.AskEngine($$"""
                {"do": "open", "recordsMessages": {{(records ? "true" : "false")}},
                 "saved": {"setup": {"name": "akka"}, "branches": [["@10000000 node kill n3", "@11000000"]] } }
                """);
            for (var step = 0; step < steps; step++)
            {
                await page.AskEngine("""{"do": "next-message", "actors": {}}""");
            }

            await Go(page, 20);
            return await page.TraceHash();
        }
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task Each_cause_is_the_one_that_its_message_names_under_random_faults()
    {
        var seed = Random.Shared.Next(1_000_000);
        output.WriteLine($"Seed {seed}");
        await using var site = await ServedSite.Start();
        var page = await OpenProgram(site, "numbered");
        await StrikeAtRandom(page, new Random(seed));

        var requests = await Rows(page, "message list --show requests --lines 1000");
        var answered = 0;
        foreach (var number in requests.Select(row => row[1]))
        {
            var sent = (await Rows(page, $"message follow {number}"))
                .Where(row => row[2] != "" || row[1] == number)
                .Select(row => (Hop: row[1], Cause: row[2], Message: Numbered().Match(row[3]).Groups))
                .Where(hop => hop.Message[0].Success).DistinctBy(hop => hop.Hop).ToDictionary(hop => hop.Hop);
            foreach (var (_, cause, message) in sent.Values.Where(hop => hop.Hop != number))
            {
                // Who hands a message on, or confirms its write, repeats its number.
                Assert.Contains(sent[cause].Message["id"].Value, new[] { message["cause"].Value, message["id"].Value });
            }

            if ((await Reply(page, $"message follow {number}")).Contains("Answered ", StringComparison.Ordinal))
            {
                Assert.Equal(["Order", "Booked", "Work", "Note", "Done"], sent.Values.Select(hop => hop.Message["type"].Value).Distinct());
                answered++;
            }
        }

        output.WriteLine($"{answered} of {requests.Count} requests were answered.");
        Assert.InRange(answered, 6, requests.Count - 1);
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task A_lost_request_ends_where_it_stopped_and_showing_it_runs_none_of_the_programs_code()
    {
        await using var site = await ServedSite.Start();
        var page = await OpenProgram(site, "lost-requests");
        foreach (var (request, reason) in new[]
        {
            ("Unknown 1", "has no handler for"), ("Crash 2", "Request 2 is bad"), ("Ignore 3", "The record does not show why"),
            ("Slow 4", "Answered too late"), ("Ignore 5", "stopped had stopped"), ("Ignore 6", "no actor was at /user/clrek"),
            ("WrongType 7", "of the wrong type"), ("Announce 8", "while nobody was subscribed"), ("Ignore 10", "has not unstashed it"),
            ("Countdown 70", "The reason is not known. It has caused more messages than are followed"),
            ("Ignore 12", "awaits a task in its handler of “Hang 11”"), ("Knot", "The record does not show why"),
        })
        {
            await page.GoToSecond(40);
            await page.Press("Search");
            await page.Press("Requests");
            await page.ClickAsync($"dialog .record-line:has-text('“{request}')");
            await page.Shows(".trail h2", request);
            await page.GoToSecond(40);
            await page.Shows(Ending, reason);
        }

        await page.Shows(".trail h2", "<img src=x");
        var all = await page.InnerTextAsync("body") + await Reply(page, "message list Knot");
        Assert.DoesNotContain(
            "hunter2", await page.EvaluateAsync<string>("JSON.stringify(document.querySelector('run-player').backend.frame)"));
        Assert.DoesNotContain("No message matches", all);
        Assert.DoesNotContain(new string('x', 100), all);
        Assert.DoesNotContain("The lab has run my code", await page.InnerTextAsync("program-console"));
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "CI")]
    public async Task A_message_is_released_on_the_stage_and_a_link_keeps_that()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open("#akka/paxos-actors");
        await page.ClickAsync("program-stage [data-message=held] >> nth=0");
        await page.Press("Release");
        await page.Shows("run-caption", "handles “Prepare 1”");
        await page.Shows(".editor .ran");
        await page.Press("Code");
        await page.IsLegible();
        await page.IsAccessible();
        await page.Press("Save as spec");
        await page.Shows("dialog", "message release");
        await page.Keyboard.PressAsync("Escape");

        var saved = await page.EvaluateAsync<string>("JSON.stringify(document.querySelector('run-player').backend.saved)");
        var hash = await page.TraceHash();
        Assert.Contains("message release Prepare --from n1", saved);
        await page.AskEngine($$"""{"do": "open", "saved": {{saved}} }""");
        Assert.Equal(hash, await page.TraceHash());
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task Only_what_Akka_permits_is_done_to_a_message()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open("#akka/paxos-actors");
        await page.Shows("program-stage [data-message=held]");
        await page.EvaluateAsync("document.querySelector('run-player').backend.pause()");
        await page.AskEngine("""{"do": "open", "saved": {"setup": {"name": "akka", "values": {"rate": 0}}}}""");
        await Go(page, 10);
        Assert.Contains("within a node", await Reply(page, "message drop --from n1 --to n1"));
        Assert.Contains("No such message is held", await Reply(page, "message release Prepare"));
        Assert.Contains("The record has no Heartbeat", await Reply(page, "message drop Heartbeat"));

        await Reply(page, "message hold Prepare --to n2");
        await Reply(page, "message drop Prepare --to n3");
        await Reply(page, "client call propose --node n1");
        await Go(page, 11);
        await Reply(page, "client call propose --node n1");
        await Go(page, 12);
        Assert.Contains("No message matches", await Reply(page, "message list 'acceptor on n2 handles Prepare'"));
        Assert.Contains("you have dropped it", await Reply(page, "message list --show troubles"));

        await Reply(page, "message release Prepare");
        await Go(page, 13);
        var handled = (await Rows(page, "message list 'acceptor on n2 Prepare from proposer' --lines 100")).Select(row => row[2]);
        Assert.Equal(["1", "4"], handled.Where(text => text.StartsWith("acceptor on n2 handles", StringComparison.Ordinal))
            .Select(text => text[text.IndexOf('”') - 1].ToString()));

        await Reply(page, "message fail-write");
        await Reply(page, "client call propose --node n1");
        await Go(page, 14);
        Assert.Single(await Rows(page, "message list 'journal has not stored' --show troubles"));
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task Ten_held_messages_cover_no_actor()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open("#akka/paxos-actors");
        await page.Shows("program-stage [data-message=held]");

        foreach (var node in new[] { "n2", "n3", "n1", "n2" })
        {
            await page.FillAsync(".prompt input", $"client call propose --node {node}");
            await page.PressAsync(".prompt input", "Enter");
            await page.Shows(".done li:first-child", $"--node {node}");
            await page.EvaluateAsync("""
                () => { const { backend } = document.querySelector("run-player"); return backend.tryTo({ do: "next" }); }
                """);
        }

        await page.Locator("[data-message=held]").Nth(9).WaitForAsync();
        await page.ShowsAllActors();
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task Each_classic_is_broken_by_held_messages_and_its_fix_withstands_them()
    {
        await using var site = await ServedSite.Start();
        var examples = Path.Combine(PageSpecs.Root, "docs", "examples", "Actors");
        var applications = JsonNode.Parse(File.ReadAllText(Path.Combine(examples, "applications.json")))!;
        var classics = applications.AsArray().Where(application => application!["attack"] is not null).ToList();
        Assert.Equal(3, classics.Count);
        foreach (var classic in classics)
        {
            Assert.InRange(File.ReadAllLines(Path.Combine(examples, $"{classic!["name"]}", "App", "Program.cs")).Length, 50, 150);
            var page = await site.Open($"#akka/{classic["name"]}");
            await page.Shows("program-stage [data-message=held]");
            await page.Shows("run-verdict:not(.broken)");
            await page.Press("Show me");
            await page.Shows("run-verdict.broken");

            var fix = classic["fix"]!;
            await page.RunWith($"{fix["file"]}", $"{fix["wrong"]}", $"{fix["right"]}");
            await page.Shows("run-code [role=status]", "Your version runs");
            await page.GoToSecond(15);
            Assert.Contains("is released", await Reply(page, "message list released"));
            await page.Shows("run-verdict:not(.broken)");
            await page.CloseAsync();
        }

        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task A_thousand_actors_fold_and_a_stream_shows_its_full_buffer()
    {
        await using var site = await ServedSite.Start();
        var page = await OpenProgram(site, "thousand-actors");
        await page.GoToSecond(5);
        await page.Shows("program-stage", "more actors");
        Assert.InRange(await page.Locator("program-stage .actor").CountAsync(), 3, 40);
        await page.Press("Code");
        await page.IsLegible();

        await page.Press("Code");
        await page.Drop("back-pressure");
        await page.GoToSecond(10);
        await page.Shows(".stream-stage.full", "8 of 8");
        Assert.Empty(site.Errors);
    }

    [GeneratedRegex(@"“[a-z: ]*(?<type>[A-Z]\w+) (?<id>\d+), (?<cause>\d+)”")]
    private static partial Regex Numbered();

    private static async Task<IPage> OpenProgram(ServedSite site, string name)
    {
        var page = await site.Open("#akka");
        await page.Press("Code");
        await page.Drop(name);
        return page;
    }

    /// <summary>Twelve seconds of faults, after the first requests. One request is surely lost.</summary>
    private static async Task StrikeAtRandom(IPage page, Random random)
    {
        await page.AskEngine($$"""{"do": "open", "saved": {"setup": {"name": "akka", "seed": {{random.Next(1, 1000)}} } } }""");
        await Go(page, 13);
        await Reply(page, "message drop Done");
        for (var second = 14; second < 26; second++)
        {
            var node = $"n{random.Next(1, 4)}";
            string[] faults =
            [
                $"message hold --to {node} --count 2", "message release --all", $"message drop --from {node}", "message fail-write",
                "message delay-write 1500ms", $"node restart {node}", $"node pause {node}", $"node resume {node}",
                $"partition isolate {node}", "partition heal",
            ];
            await Go(page, second);
            await Reply(page, faults[random.Next(faults.Length)]);
        }

        await Go(page, 30);
    }

    private static Task Go(IPage page, int second) => page.AskEngine($$"""{"do": "go", "time": {{second}}000000}""");

    private static Task<JsonNode> Run(IPage page, string line) =>
        page.AskEngine(new JsonObject { ["do"] = "command", ["line"] = line }.ToJsonString());

    /// <returns>What the command prints, or its refusal.</returns>
    private static async Task<string> Reply(IPage page, string line)
    {
        try
        {
            return string.Join('\n', AkkaSteps.TextsIn((await Run(page, line))["reply"]));
        }
        catch (PlaywrightException refusal)
        {
            return refusal.Message;
        }
    }

    private static async Task<List<string[]>> Rows(IPage page, string line) =>
    [
        .. (await Run(page, line))["reply"]!["outputs"]![0]!["table"]!["rows"]!.AsArray()
            .Select(row => row!.AsArray().Select(cell => $"{(cell as JsonObject)?["text"] ?? cell}").ToArray()),
    ];
}
