using System.Net;
using System.Text.Json.Nodes;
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

    [ProgramFact("chromium", "chromium")]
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
        await Ask(page, "player", new { @do = "go", to = 100_000 });
        var report = await Ask(page, "player", new { @do = "report" });
        Assert.Equal(StormFile.Load(Path.Combine(lab.Folder, kept)).TraceHash, (string?)report["traceHash"]);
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
