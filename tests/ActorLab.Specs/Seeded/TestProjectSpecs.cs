using System.Text.Json.Nodes;
using System.Xml.Linq;
using ActorLab.Specs.Applications;

namespace ActorLab.Specs.Seeded;

/// <summary><c>lab simulate --tests</c>, with the projects of <c>tests/fixtures/Suites</c>.</summary>
[Trait("Tier", "Weekly")]
public sealed class TestProjectSpecs : IDisposable
{
    private readonly Workplace _here = new();

    [Fact]
    public async Task A_flaky_test_is_explained_and_replays_and_can_be_known()
    {
        var tests = await Simulate(1, "Xunit2", "--filter=Kind=Races", "--runs=40");
        Assert.Equal(["flaky", "flaky", "flaky", "stable", "stable", "flaky"], tests.Select(test => (string)test["status"]!));
        Assert.Equal(["chance", "order", "slowness", null, null, "order"], tests.Select(test => (string?)test["cause"]));
        Assert.Equal(
            "It fails when Terminated from /user/other reaches the probe testActor1 before \"hello\" from /user/echo.",
            (string)tests[1]["sentence"]!);
        Assert.Contains("\"hello\" is sent at Actors.cs, line 7.", tests[1]["details"]!.AsArray().GetValues<string>());
        Assert.Matches(@"this step is (99|10[01]) ms late", (string)tests[2]["sentence"]!);
        Assert.Equal(2, (double)tests[3]["survivesSeconds"]!); // TestKit waits for 3 s
        Assert.Equal(0.25, (double)tests[4]["survivesSeconds"]!);
        Assert.Contains("deadlock", $"{tests[5]["details"]}", StringComparison.Ordinal);

        Assert.Contains("at Races.cs, line 18", await _here.Lab(1, "replay", (string)tests[1]["replay"]!), StringComparison.Ordinal);
        await Simulate(0, "Xunit2", "--filter=A_die", "--runs=40", "--known-flaky=lab-tests/known-flaky.txt", "--junit=tests.xml");
        Assert.Single(XDocument.Load(Path.Combine(_here.Folder, "tests.xml")).Descendants("skipped"));
    }

    [Fact]
    public async Task The_work_that_a_sleep_or_a_limit_waits_for_is_stalled() => Assert.Equal(
        ["flaky slowness", "flaky slowness", "flaky slowness", "flaky slowness", "flaky slowness", "stable 8", "stable 0.5"],
        (await Simulate(1, "Xunit2", "--filter=Kind=Sleeps", "--runs=20"))
            .Select(test => $"{test["status"]} {test["cause"] ?? test["survivesSeconds"]}"));

    [Fact]
    public async Task Xunit_2_runs_theories_fixtures_skips_time_limits_and_clusters() => Assert.Equal(
        ["stable", "stable", "stable", "skipped", "alwaysFailing", "stable"],
        (await Simulate(1, "Xunit2", "--filter=Kind=Features", "--runs=4")).Select(test => (string)test["status"]!));

    [Fact]
    public async Task A_row_with_random_arguments_is_found_in_every_load() => Assert.Collection(
        (await Simulate(1, "Xunit2", "--filter=RandomRows", "--runs=2", "--shrink-time=0", "--load-afresh"))
            .Select(test => $"{test["status"]} {test["sentence"]} {test["details"]}").Order(StringComparer.Ordinal),
        second => Assert.Matches("(?s)^alwaysFailing .*in this run the row is .*False", second),
        first => Assert.Matches("^stable", first));

    [Fact]
    public async Task A_test_that_spoils_its_process_costs_only_itself() => Assert.Collection(
        (await Simulate(1, "Xunit2", "--filter=Troubles", "--runs=2"))
            .Select(test => $"{test["status"]} {test["sentence"]} {test["details"]}"),
        counts => Assert.Matches("^stable", counts),
        exits => Assert.Matches("^alwaysFailing .*exited with code 7", exits),
        fills => Assert.Matches("^notSimulated .*MB of memory", fills),
        hangs => Assert.Matches("^alwaysFailing .*still waiting", hangs),
        database => Assert.Matches("^notSimulated .*no database.example:5432", database),
        mutex => Assert.Matches("^stable", mutex),
        watcher => Assert.Matches(@"^notSimulated A file watcher.*Troubles.cs, line \d+", watcher),
        date => Assert.Matches("^notSimulated .*today's date", date),
        unix => Assert.Matches(@"^notSimulated .*Unix socket.*Troubles.cs, line \d+", unix),
        overflows => Assert.Matches("^alwaysFailing .*Stack overflow", overflows),
        tar => Assert.Matches("^stable", tar),
        spoils => Assert.Matches("^stable", spoils),
        spoiled => Assert.Matches("(?s)^stable .*changes a setting of .NET", spoiled),
        attribute => Assert.Matches("(?s)^notSimulated One of its attributes.*starts the program true", attribute));

    [Fact]
    public async Task Xunit_3_runs_a_hosted_test_kit_and_a_web_application() => Assert.Equal(
        ["flaky", "stable", "skipped", "stable"],
        (await Simulate(1, "Xunit3", "--filter=FullyQualifiedName!~Endings", "--runs=10")).Select(test => (string)test["status"]!));

    [Theory]
    [InlineData("NUnit")]
    [InlineData("MSTest")]
    public async Task Other_frameworks_run_their_rows_and_life_cycles(string project) => Assert.Equal(
        ["alwaysFailing", "skipped", "flaky", "stable", "stable"],
        (await Simulate(1, project, "--filter=TestCategory=Order|Name~skipped|Fails", "--runs=20"))
            .Select(test => (string)test["status"]!));

    [Theory]
    [InlineData("has no tests of xunit, NUnit or MSTest")]
    [InlineData("--faults does not apply to --tests", "--faults=all")]
    [InlineData("a bracket is not closed", "--filter=(A")]
    [InlineData("cannot be read", "--known-flaky=nothing.txt")]
    public async Task Bad_input_gets_a_sentence(string sentence, params string[] more) =>
        Assert.Contains(sentence, await _here.Lab(2, ["simulate", "--tests", Apps.Plain, .. more]), StringComparison.Ordinal);

    [SimulatedFact(runs: 5)]
    public async Task A_test_with_the_attribute_runs_in_virtual_time()
    {
        var waiting = Task.Delay(TimeSpan.FromMinutes(5));
        Assert.Equal(2030, DateTime.UtcNow.Year);
        await waiting;
    }

    public void Dispose() => _here.Dispose();

    private async Task<List<JsonNode>> Simulate(int exit, string project, params string[] more) => Workplace.RunsIn(
        await _here.Lab(exit, ["simulate", "--tests", Apps.Source($"Suites/{project}"), "--threads=1", "--json", .. more]));
}
