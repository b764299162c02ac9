using System.Net;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using ActorLab.Applications;
using ActorLab.Specs.Live;

namespace ActorLab.Specs.Applications;

/// <summary><c>lab play PATH</c>, with programs that know nothing of the lab.</summary>
[Trait("Tier", "CI")]
public sealed class PlaySpecs
{
    private static readonly string Counter = $$"""
        #:package Akka@{{typeof(Akka.Actor.ActorSystem).Assembly.GetName().Version!.ToString(3)}}
        using Akka.Actor;

        var system = ActorSystem.Create("counting");
        system.ActorOf(Props.Create<Counter>(), "counter");
        Console.ReadKey();

        public sealed record Add(int By);

        public sealed class Counter : ReceiveActor
        {
            private int _sum;

            public Counter() => Receive<Add>(add => Sender.Tell(_sum += add.By));
        }
        """;

    /// <summary>A boss on one node hires a worker on another, which reports and stops.</summary>
    private static readonly string Workers = $$"""
        #:package Akka.Cluster@{{typeof(Akka.Actor.ActorSystem).Assembly.GetName().Version!.ToString(3)}}
        using Akka.Actor;
        using Akka.Cluster;

        var system = ActorSystem.Create("firm", "akka.actor.provider = cluster");
        system.ActorOf(Props.Create<Boss>(), "boss");
        system.ActorOf(Props.Create<Worker>(), "worker");
        await system.WhenTerminated;

        public sealed record Hire;

        public sealed record Done;

        public sealed class Boss : ReceiveActor
        {
            private string _heard = "";

            public Boss()
            {
                var cluster = Cluster.Get(Context.System);
                ReceiveAsync<Hire>(async hire =>
                {
                    var other = cluster.State.Members.First(member => member.Address != cluster.SelfAddress).Address;
                    var worker = await Context.ActorSelection($"{other}/user/worker").ResolveOne(TimeSpan.FromSeconds(1));
                    Context.Watch(worker);
                    await Task.Delay(500);
                    worker.Tell(hire);
                    Sender.Tell("hired");
                });
                Receive<Done>(_ => Console.WriteLine(_heard += "report,"));
                Receive<Terminated>(_ => Console.WriteLine(_heard += "end,"));
            }
        }

        public sealed class Worker : ReceiveActor
        {
            public Worker() => Receive<Hire>(_ =>
            {
                Sender.Tell(new Done());
                Context.Stop(Self);
            });
        }
        """;

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task Branches_survive_a_reload_and_a_second_tab_and_come_back_after_a_build()
    {
        await using var lab = await PlayedLab.StartWith("counter.cs", Counter);
        await lab.NextLine();
        using var api = await lab.AsPage();
        var start = (int)(await Ask(api, "player", new { @do = "stay" }))["play"]!["at"]!;
        foreach (var amount in new[] { 20, 300 })
        {
            await Ask(api, "player", new { @do = "go", to = start });
            await lab.Pbm($$"""request ask /user/counter Add '{"by": {{amount}}}'""");
            await lab.Pbm("time wait 1s");
        }

        var before = await Branches();
        await using var browser = await LiveBrowser.Start();
        var page = await browser.Open($"{lab.Link}");
        await page.Shows("request-panel", "Send");
        await page.ReloadAsync();
        await page.Shows("request-panel", "Send");
        await (await browser.Open((await lab.Pbm("live link")).Trim())).Shows("request-panel", "Send");
        Assert.Equal(before, await Branches());

        // A build that ends at once takes none of the steps, and must not cost any.
        var file = Path.Combine(lab.Folder, "counter.cs");
        await File.WriteAllTextAsync(file, Counter.Replace("Console.ReadKey();", "", StringComparison.Ordinal));
        await lab.NextLine();
        await File.WriteAllTextAsync(file, Counter.Replace("+=", "-=", StringComparison.Ordinal));
        await lab.NextLine();
        await Ask(api, "project", new { @do = "start-afresh" });
        await lab.NextLine();
        await page.Shows("project-banner", "Earlier branches (2)");
        await page.Press("Earlier branches (2)");
        await page.ClickAsync("dialog li:has-text('\"by\": 20') button");
        await page.Shows("project-banner", "Earlier branches (1)");
        Assert.Matches(@"sum +-20\n", await lab.Pbm("actor fields counter"));
        Assert.Empty(browser.Errors);

        async Task<string> Branches() => $"{(await Ask(api, "player", new { @do = "stay" }))["play"]!["saved"]!["branches"]}";
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task What_a_program_is_given_is_masked_in_the_page_and_the_console()
    {
        const string secret = "Key9Xc4Vb7Nm2Qa";
        const string fields = $"""
            private readonly string _given = Environment.GetEnvironmentVariable("API_KEY")!; // {secret}
            private const string Password = "Literal7Hq2Zt5";
            """;
        const string handler = """{ Console.WriteLine($"with {_given}"); Sender.Tell(_given); }""";
        var program = Counter.Replace("private int _sum;", fields, StringComparison.Ordinal)
            .Replace("Sender.Tell(_sum += add.By)", handler, StringComparison.Ordinal);
        await using var lab = await PlayedLab.StartWith("counter.cs", program, $"--env=API_KEY={secret}");
        await lab.NextLine();
        using var page = await lab.AsPage();
        string[] shown =
        [
            await lab.Pbm("request ask /user/counter Add {}"), await lab.Pbm("actor fields counter"), await lab.Pbm("program output"),
            $"{await Ask(page, "player", new { @do = "stay", actors = new { } })}",
            $"{await Ask(page, "project", new { @do = "source", file = Path.Combine(lab.Folder, "counter.cs") })}",
        ];
        Assert.All(shown, text => Assert.Contains("***", text, StringComparison.Ordinal));
        Assert.All(shown, text => Assert.DoesNotMatch($"{secret[..8]}|Literal7", text));
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task Terminated_waits_behind_a_held_message_of_its_actor()
    {
        await using var lab = await PlayedLab.StartWith("firm.cs", Workers);
        await lab.NextLine();
        await lab.Pbm("message hold Done");
        await lab.Pbm("request ask /user/boss Hire {}");
        await lab.Pbm("time wait 10s");
        Assert.DoesNotContain("end,", await lab.Pbm("program output"), StringComparison.Ordinal);
        await lab.Pbm("message release --all");
        await lab.Pbm("time wait 1s");
        Assert.Contains("report,end,", await lab.Pbm("program output"), StringComparison.Ordinal);
        Assert.Matches("Whole Cluster +holds", await lab.Pbm("client finish"));
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_counter_that_is_too_high_is_not_green()
    {
        await using var lab = await PlayedLab.Start($"{Apps.Verdicts}#CountsTwice");
        await lab.NextLine();
        await lab.Pbm("time wait 20s");
        Assert.Matches("No Lost Writes .*counted twice", await lab.Pbm("live verdict", exit: 1));
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task A_request_is_followed_to_its_line_and_sent_again_to_each_build()
    {
        await using var lab = await PlayedLab.StartWith("counter.cs", Counter);
        await using var browser = await LiveBrowser.Start();
        var file = Path.Combine(lab.Folder, "counter.cs");
        var page = await browser.Open($"{lab.Link}");
        await page.FillAsync("request-panel textarea", """{"by": 2}""");
        await page.Press("Send");
        await page.Shows("request-panel .answer", "Int32 2");
        await page.Shows(".trail", "Following Add 2");
        await page.Press("Previous message");
        await page.Press("Previous message");
        await page.Shows("source-panel [aria-current]", "_sum += add.By");
        await lab.Pbm("time wait 1s");

        await File.WriteAllTextAsync(file, Counter.Replace("+=", "=+=", StringComparison.Ordinal));
        await page.Shows("project-banner .trouble", "error CS");
        Assert.Matches(@"sum +2\n", await lab.Pbm("actor fields counter"));

        await File.WriteAllTextAsync(file, Counter.Replace("+=", "-=", StringComparison.Ordinal));
        await page.Press("Compare with the build before");
        await page.Shows("dialog tr:has-text('sum = 2')", "sum = -2");
        await page.Shows("dialog tr:has-text('Int32 2')", "Int32 -2");
        Assert.Equal("", await page.Locator("request-panel .answer").TextContentAsync());
        Assert.Empty(browser.Errors);
    }

    [Fact]
    public async Task A_cluster_takes_requests_and_faults_and_branches_from_an_earlier_moment()
    {
        await using var lab = await PlayedLab.Start(Apps.Shop);
        Assert.Equal("Shop.dll is on the stage.", await lab.NextLine());
        using var page = await lab.AsPage();
        await lab.Pbm("request http POST /baskets/ann/7");
        var beforeFaults = (int)(await Ask(page, "player", new { @do = "stay" }))["play"]!["at"]!;

        await lab.Pbm("message hold --all");
        var asked = await Task.WhenAll(
            Ask(page, "player", new { @do = "command", line = "request http GET /baskets/ann --node n1" }),
            Ask(page, "player", new { @do = "command", line = "request http GET /baskets/ann --node n2" }));
        Assert.All(asked, frame => Assert.Null(frame["error"]));
        await lab.Pbm("time wait 1s");
        Assert.Contains("is released", await lab.Pbm("message release --all"), StringComparison.Ordinal);

        await lab.Pbm("node kill n3");
        await lab.Pbm("time wait 60s");
        Assert.Contains("n3 is down", await lab.Pbm("request http GET /baskets/ann --node n3", exit: 1), StringComparison.Ordinal);
        Assert.Contains("7", await lab.Pbm("request http GET /baskets/ann --node n2"), StringComparison.Ordinal);

        await Ask(page, "player", new { @do = "go", to = beforeFaults });
        Assert.Matches("One Instance +holds", await lab.Pbm("client finish"));
        var differences = (await Ask(page, "player", new { @do = "compare", one = 0, other = 1 }))["differences"]!.AsArray();
        Assert.Contains(differences, row => row!.ToJsonString() == """["n3","down","running"]""");

        var foreign = await Ask(page, "project", new { @do = "source", file = Apps.Source("PlainApp/Program.cs") });
        Assert.Equal("That file is not among the project's sources.", (string?)foreign["error"]);
        page.DefaultRequestHeaders.Add("Origin", "http://other.example");
        Assert.Equal(HttpStatusCode.Forbidden, (await page.PostAsJsonAsync("player", new { @do = "stay" })).StatusCode);
        page.DefaultRequestHeaders.Clear();
        Assert.Equal(HttpStatusCode.Unauthorized, (await page.PostAsJsonAsync("player", new { @do = "stay" })).StatusCode);
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_search_opens_its_failure_and_watching_that_changes_no_step()
    {
        await using var lab = await PlayedLab.Start(Apps.Example("shop.cs"), "--env", "MISTAKE=ReplyBeforePersist");
        await lab.NextLine();
        using var page = await lab.AsPage();
        await Ask(page, "project", new { @do = "find-bug" });
        var kept = (await lab.NextLine())["A failure is kept: lab play ".Length..];
        await lab.NextLine();

        var status = (await page.GetFromJsonAsync<JsonNode>("status?after=0"))!;
        Assert.True((bool)status["isBadNews"]! && (bool)status["hasOwnRunBehind"]!, $"{status}");
        Assert.Equal(StormFile.Load(Path.Combine(lab.Folder, kept)).Why!, status["why"]!.AsArray().GetValues<string>());
        await Ask(page, "player", new { @do = "go", to = 100_000 });
        var report = await Ask(page, "player", new { @do = "report" });
        Assert.Equal(StormFile.Load(Path.Combine(lab.Folder, kept)).TraceHash, (string?)report["traceHash"]);
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_request_is_followed_through_the_timers_that_it_sets()
    {
        const string handler = """
            Receive<Add>(add =>
            {
                if (add.By > 0)
                {
                    Context.System.Scheduler.ScheduleTellOnce(TimeSpan.FromSeconds(1), Self, new Add(add.By - 1), Self);
                }
            })
            """;
        await using var lab = await PlayedLab.StartWith(
            "counter.cs", Counter.Replace("Receive<Add>(add => Sender.Tell(_sum += add.By))", handler, StringComparison.Ordinal));
        await lab.NextLine();
        await lab.Pbm("""request tell /user/counter Add '{"by": 3}'""");
        await lab.Pbm("""request tell /user/counter Add '{"by": 1}'""");
        await lab.Pbm("time wait 5s");
        var first = Regex.Match(await lab.Pbm("message list"), @" s +(\d+) .*sends “Add 3”").Groups[1].Value;
        Assert.Equal(3, Regex.Count(await lab.Pbm($"message follow {first}"), "A timer fires"));
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task A_search_from_a_moment_adds_a_branch_without_the_faults_that_its_failure_does_not_need()
    {
        await using var lab = await PlayedLab.Start($"{Apps.Verdicts}#CountsTwice");
        await lab.NextLine();
        await using var browser = await LiveBrowser.Start();
        var page = await browser.Open($"{lab.Link}");
        using var api = await lab.AsPage();
        await Ask(api, "project", new { @do = "find-bug", fromHere = true });
        await page.Shows("project-banner", "After client storm");
        Assert.Matches(@"After client storm \d+ --until [01] at .*“Counter sum” is broken", await page.InnerTextAsync("project-banner"));
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_program_that_does_not_start_says_why()
    {
        await using var lab = await PlayedLab.StartWith("dies.cs", """throw new InvalidOperationException("no settings");""");
        Assert.Matches(@"^It did not start\..*no settings \(dies\.cs, line 1\)", await lab.NextLine());
    }

    private static async Task<JsonNode> Ask(HttpClient page, string route, object request)
    {
        using var response = await page.PostAsJsonAsync(route, request);
        return (await response.Content.ReadFromJsonAsync<JsonNode>())!;
    }
}
