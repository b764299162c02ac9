using System.Text.Json.Nodes;
using ActorLab.Core;
using ActorLab.Playground;
using ActorLab.Simulation;
using ActorLab.Workbench;

namespace ActorLab.Tests.Playground;

public sealed class WatchingTests
{
    public static TheoryData<string> Scenarios() => [.. Page.Algorithms.Families.Select(family => family.Name)];

    [Theory]
    [MemberData(nameof(Scenarios))]
    public void Moment_by_moment_a_run_is_that_of_lab_simulate(string name)
    {
        var request =
            new SimulationRequest(name, new Dictionary<string, int>(), 3, TimeSpan.FromSeconds(2), TimeSpan.FromSeconds(1), "all", null);
        var (scenario, options) = request.Build(Page.Algorithms);
        var setup = Page.With("""{"seed": 3, "faults": "all", "users": "busy", "millis": 2000}""", ("name", name));
        var page = new Page().Do("open", ("saved", Page.With("""{"branches": [["@2000000"]]}""", ("setup", setup))));
        Assert.Contains($"{Simulator.Run(scenario, options).TraceHash:x32}", page.Ending, StringComparison.Ordinal);
    }

    /// <summary>Whatever the page lets a reader do, a link leads to the same frame, and no role is given what it cannot take.</summary>
    [Theory]
    [MemberData(nameof(Scenarios))]
    [Trait("Tier", "Weekly")]
    public void Any_commands_give_a_run_that_its_link_opens_again(string name)
    {
        var page = Page.Watch(name);
        var examples = page.Frame["about"]!.List("palettes").SelectMany(palette => palette!.List("commands"))
            .Select(command => command!.Text("example")).ToList();
        var dice = new SplitMix64(7);
        for (var round = 0; round < 150 && page.Ending is null; round++)
        {
            var flights = page.Scenario["time"]!.List("flights");
            var line = examples[(int)(dice.Next() % (ulong)examples.Count)].Replace(" 7", $" {flights.FirstOrDefault()?["id"]}");
            var refusal = page.Ask("command", ("line", line), ("time", page.Frame.Number("now") + 10)).TextOrNull("error");
            Assert.DoesNotContain("threw", $"{line}: {refusal}", StringComparison.Ordinal);
            page.Do("step").Do("step");
            if (round % 40 == 39)
            {
                page.Do("back").Do("back");
            }
        }

        var survivesAnything = name is "raft" or "multi-paxos" or "paxos" or "commit" or "pbft" or "quorum" or "crdt";
        Assert.True(survivesAnything ? page.Broken.Count == 0 : !page.Broken.Contains("The code"),
            $"{page.Scenario["verdicts"]} {page.Play["saved"]}");
        var again = new Page().Do("open", ("saved", page.Play["saved"]));
        Assert.Equal(page.Scenario.ToJsonString(), again.Scenario.ToJsonString());
        Assert.NotNull(page.Ask("draw")["text"]);
    }

    [Fact]
    public void A_round_that_waits_for_a_slow_message_takes_few_moments_and_its_link_opens_on_the_same_one()
    {
        var page = Page.Watch("three-phase", """{"users": "none"}""").Type("link delay 2s").Type("three-phase transfer a@n1 a@n2 10");

        page.Until(shown => shown.Frame.Number("now") > 4_000_000).Do("back");

        Assert.InRange(page.Play.Count("length") ?? 0, 5, 100);
        Assert.Equal(page.Scenario.ToJsonString(), new Page().Do("open", ("saved", page.Play["saved"])).Scenario.ToJsonString());
    }

    [Fact]
    public void A_repeated_marker_is_blamed_on_the_link_and_not_on_the_code()
    {
        var page = Page.Watch("snapshot", """{"users": "none"}""").Type("link duplicate --probability 1").Type("snapshot take");

        page.Until(shown => shown.Ending is not null);

        Assert.Empty(page.Broken);
        Assert.Equal(["The code"], page.Verdicts("undecided"));
    }

    [Fact]
    public void Nothing_holds_before_anything_has_happened() => Assert.Empty(Page.Watch("raft").Verdicts("holds"));

    [Fact]
    public void A_write_is_answered_and_its_history_is_judged()
    {
        var page = Page.Watch("raft", """{"users": "none"}""").Until(HasLeader);
        Assert.Contains("Linearizability", page.Verdicts("unchecked"));
        page.Type("raft put colour blue").Until(now => now.Verdicts("holds").Contains("Linearizability"));
    }

    [Fact]
    public void A_held_message_waits_until_it_is_delivered()
    {
        var page = Page.Watch("raft", """{"users": "none"}""").Until(now => FlightsOf(now).Any(IsOnLink));
        var id = FlightsOf(page).First(IsOnLink)!.Number("id");
        page.Type($"time hold {id}").Until(now => now.Frame.Number("now") > 500_000);
        Assert.Contains(FlightsOf(page), flight => flight!.Number("id") == id);
        Assert.DoesNotContain(FlightsOf(page.Type($"time deliver {id}")), flight => flight!.Number("id") == id);
    }

    [Fact]
    public void Going_on_otherwise_keeps_the_old_branch_and_a_comparison_names_what_differs()
    {
        var page = Page.Watch("raft").Until(HasLeader);
        var before = page.Scenario.ToJsonString();
        page.Do("back").Do("back").Type("node kill n2");
        Assert.Equal(2, page.Play.List("branches").Count);
        var comparison = page.Ask("compare", ("one", 0), ("other", 1));
        Assert.Equal("""["n2","up","down"]""", comparison["differences"]![0]!.ToJsonString());
        Assert.Contains(comparison.List("differences"), row => $"{row![1]}".StartsWith("leader, ", StringComparison.Ordinal));
        Assert.InRange(comparison.List("differences").Count, 2, 6);
        Assert.NotEmpty(comparison.List("details"));
        Assert.Equal(before, page.Do("branch", ("number", 0)).Scenario.ToJsonString());
    }

    [Theory]
    [InlineData("node kill n9", "n9")]
    [InlineData("time drop 999", "No message 999")]
    [InlineData("partition split n1", "n2")]
    [InlineData("clocks skew n1 soon", "300ms")]
    [InlineData("raft frobnicate", "frobnicate")]
    [InlineData("", "no command")]
    public void A_wrong_command_gets_a_sentence_and_changes_nothing(string line, string said)
    {
        var page = Page.Watch("raft").Do("step");
        Assert.Contains(said, page.Ask("command", ("line", line)).Text("error"), StringComparison.Ordinal);
        Assert.Equal(Page.Watch("raft").Do("step").Do("step").Frame.ToJsonString(), page.Do("step").Frame.ToJsonString());
    }

    [Fact]
    public void The_simulator_finds_a_seed_that_shows_a_mutant()
    {
        var mutant = Page.Algorithms.Mutants.First(one => one.Family.Name == "raft:skips-up-to-date-check");
        var setup = new Setup(mutant.Family.Name, false, mutant.Simulate.Values.ToDictionary()) { Faults = "mutant" };
        var seed = new Page().Ask("hunt", ("setup", setup.ToJson())).Number("seed")!.Value;
        var saved = Page.With("""{"branches": [["@999999999"]]}""", ("setup", (setup with { Seed = seed }).ToJson()));
        Assert.NotEmpty(new Page().Do("open", ("saved", saved)).Broken);
    }

    private static bool HasLeader(Page page) => page.Scenario.List("parts").Any(part => part!["leads"] is not null);

    private static bool IsOnLink(JsonNode? flight) => flight!.List("commands").Count > 0;

    private static JsonArray FlightsOf(Page page) => page.Scenario["time"]!.List("flights");
}
