using System.Text.Json.Nodes;
using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Playground;

namespace ActorLab.Tests.Playground;

public sealed class SteeringTests
{
    public static TheoryData<string> Checkable() => [.. Page.Algorithms.CheckNames];

    public static TheoryData<string> Algorithms() => [.. Page.Algorithms.All.Select(algorithm => algorithm.Name)];

    [Theory]
    [InlineData("generals", "n1 is the commander, and orders attack; n4 is a traitor")]
    [InlineData("generals", "n1 is the commander and a traitor: he says attack to n2, n3, and retreat to n4; lies to n4/general")]
    [InlineData("signed-generals", "u is the commander, and orders retreat")]
    [InlineData("ben-or", "n1's input is 0")]
    public void Each_start_is_offered_in_words_of_its_own(string name, string words)
    {
        var starts = Page.Steer(name).Do("go", ("to", 0)).Play.List("offers").Select(offer => offer!["turn"]!.Text("why")).ToList();

        Assert.Distinct(starts);
        Assert.Contains(starts, start => start.Contains(words, StringComparison.Ordinal));
        Assert.DoesNotContain(starts, start => start.Contains('=', StringComparison.Ordinal));
    }

    [Theory]
    [MemberData(nameof(Checkable))]
    [Trait("Tier", "Weekly")]
    public void Any_steps_give_a_run_that_its_link_opens_again(string name)
    {
        var page = Page.Steer(name);
        var dice = new SplitMix64(7);
        for (var step = 0; step < 30 && page.Offers.Count > 0; step++)
        {
            page.Do("take", ("move", page.Offers[(int)(dice.Next() % (ulong)page.Offers.Count)]));
        }

        Assert.True(page.Play.Count("at") > 1);
        if (name is "paxos" or "commit" or "mutex" or "crdt" or "snapshot" or "lock-peterson" or "lock-ticket")
        {
            Assert.Empty(page.Broken);
        }

        Assert.Equal(page.Scenario.ToJsonString(), new Page().Do("open", ("saved", page.Play["saved"])).Scenario.ToJsonString());
        Assert.NotNull(page.Ask("draw")["text"]);
    }

    [Theory]
    [MemberData(nameof(Algorithms))]
    [Trait("Tier", "Weekly")]
    public void The_solution_of_each_puzzle_breaks_a_property_at_its_last_step(string algorithm)
    {
        foreach (var puzzle in BuiltSite.Json($"puzzles/{algorithm}.json").AsArray())
        {
            Assert.Empty(new Page().Open(puzzle!["watched"]!).Broken);
            if (puzzle["solution"] is { } solution)
            {
                var page = new Page().Open(puzzle["steered"]!).Do("go", ("to", 0)).Follow(solution);
                Assert.True(page.Broken.Count > 0 || puzzle["loopsTo"] is not null, $"{puzzle["name"]}: {page.Scenario["verdicts"]}");
            }
        }
    }

    [Fact]
    public void From_the_start_the_checker_sees_as_many_worlds_as_lab_check()
    {
        var worlds = ModelChecker.Check(Page.Algorithms.Family("commit").With()).Distinct;
        var answer = Page.Steer("commit").Do("go", ("to", 0)).Check();
        Assert.True(answer.Flag("holds"));
        Assert.Contains($"all {worlds:N0} states", answer.Text("sentence"), StringComparison.Ordinal);
    }

    [Fact]
    public void Each_step_along_the_checkers_way_brings_the_violation_one_closer()
    {
        var page = Page.Steer("lock-naive");
        for (var left = page.Check().List("way").Count; left > 0; left--)
        {
            var way = page.Check().List("way");
            Assert.Equal(left, way.Count);
            Assert.Empty(page.Broken);
            page.Do("take", ("move", way[0]));
        }

        Assert.NotEmpty(page.Broken);
    }

    [Fact]
    public void Once_Paxos_has_chosen_only_that_value_is_left()
    {
        var page = Page.Steer("paxos");
        var values = page.Check(("values", true))["values"].Texts("");
        Assert.Equal(2, values.Count);
        page.Follow(page.Check(("value", values[1]))["way"]);
        Assert.Equal([values[1]], page.Check(("values", true))["values"].Texts(""));
        Assert.Contains("cannot be decided", page.Check(("value", values[0])).Text("sentence"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("lock-flags", "NoDeadlock")]
    [InlineData("lock-test-and-set", "NoStarvation")]
    public void A_run_that_may_stop_or_repeat_for_ever_breaks_what_must_happen_eventually(string name, string property)
    {
        var page = Page.Steer(name);
        var target = ActorLab.Workbench.CheckFamily.Find(Page.Algorithms, name).With(new Dictionary<string, int>(), new CheckWorld());
        var story = target.Check(new CheckOptions { Properties = [property] })[property].Story!;
        Assert.Empty(page.Broken);
        page.Do("go", ("to", 0)).Follow(CheckerSetup.Of(Page.Algorithms, new Setup(name, true, [])).MovesOf(story).ToJson());
        Assert.Contains(property, page.Broken);
    }

    [Fact]
    public void A_search_that_does_not_finish_is_undecided()
    {
        var checker = CheckerSetup.Of(Page.Algorithms, new Setup("paxos", true, []));
        var answer = new Question(checker, [], _ => { }) { MaxWorlds = 100 }.CanItBreak();
        Assert.Null(answer.Holds);
        Assert.Contains("did not finish", answer.Sentence, StringComparison.Ordinal);
    }

    [Fact]
    public void A_search_without_any_answer_is_undecided()
    {
        var checker = CheckerSetup.Of(Page.Algorithms, new Setup("primary-backup", true, new() { ["writes"] = 0, ["reads"] = 0 }));
        var answer = new Question(checker, [], _ => { }).CanItBreak();
        Assert.Null(answer.Holds);
        Assert.EndsWith("was not checked: no state has any answer that follows a write.", answer.Sentence, StringComparison.Ordinal);
    }

    [Fact]
    public void A_node_crashes_only_if_the_settings_allow_it()
    {
        var refusal = Page.Steer("paxos", """{"world": {"crashes": 0}}""").Ask("command", ("line", "node kill n1"));
        Assert.Contains("Settings", refusal.Text("error"), StringComparison.Ordinal);
        var page = Page.Steer("paxos", """{"world": {"crashes": 1}}""").Type("node kill n1");
        Assert.Equal("down", page.Frame["nodes"]![0]!.Text("life"));
    }

    [Theory]
    [InlineData("partition split n1|n2,n3", "drop or delay single messages")]
    [InlineData("link clear", "drop or delay single messages")]
    [InlineData("node pause n1", "holding back its messages")]
    [InlineData("node starve n1", "needs a cluster of processes")]
    public void A_fault_that_the_checker_lacks_is_refused_with_what_to_do_instead(string line, string advice) =>
        Assert.Contains(advice, Page.Steer("paxos").Ask("command", ("line", line)).Text("error"), StringComparison.Ordinal);

    [Fact]
    public void A_link_with_a_step_that_is_no_longer_possible_opens_as_far_as_it_goes()
    {
        var saved = Page.Steer("paxos").Do("step").Play["saved"]!.DeepClone();
        saved["branches"]![0]!.AsArray().Add("n9 flies away");
        var page = new Page().Do("open", ("saved", saved));
        Assert.Equal(2, page.Play.Count("at"));
        Assert.Contains("n9 flies away", page.Frame.Text("trouble"), StringComparison.Ordinal);
    }

    /// <summary>Each value of a link in turn is replaced by one of another kind or size.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_damaged_link_opens_or_gets_a_sentence(bool isSteered)
    {
        var saved = (isSteered ? Page.Steer("paxos") : Page.Watch("paxos").Type("node kill n1")).Do("step").Play["saved"]!;
        string[] damages = ["null", "-1", "1.5", "9999999999999", "\"\"", "\"@-3 x\"", "[]", "[[3]]", "{}", "{\"x\": 1}", "true"];
        var page = new Page();
        foreach (var (place, damage) in Enumerable.Range(0, PartsOf(saved).Count).SelectMany(place => damages.Select(one => (place, one))))
        {
            var damaged = saved.DeepClone();
            PartsOf(damaged)[place].ReplaceWith(JsonNode.Parse(damage));
            var refusal = page.Ask("open", ("saved", damaged)).TextOrNull("error");
            Assert.DoesNotContain("threw", $"{damaged.ToJsonString()}: {refusal}", StringComparison.Ordinal);
        }
    }

    private static List<JsonNode> PartsOf(JsonNode node) =>
    [
        .. (node as JsonArray ?? (node as JsonObject)?.Select(field => field.Value) ?? []).OfType<JsonNode>()
            .SelectMany(part => PartsOf(part).Prepend(part)),
    ];
}
