using System.Text.Json.Nodes;
using ActorLab.Playground;

namespace ActorLab.Tests.Playground;

public sealed class TakeoverTests
{
    [Theory]
    [MemberData(nameof(WatchingTests.Scenarios), MemberType = typeof(WatchingTests))]
    [Trait("Tier", "Weekly")]
    public void A_run_that_is_taken_over_has_the_same_states_and_its_link_opens_again(string name)
    {
        var page = Stepped(Page.Watch(name), 25);
        var watched = RowsOf(page);
        page.Do("take-over");
        Assert.Equal(RowsOf(page), RowsOf(new Page().Do("open", ("saved", page.Play["saved"]))));

        // These read clocks, and the checker's clocks show other times than the simulator's.
        // The King algorithm's rounds end on one node after another in the simulator, and on all at once in the checker.
        if (name is "commit-wait" or "tx" or "stake" or "truetime" or "hybrid" or "king")
        {
            Assert.Contains("the checker has no step", page.Frame.Text("trouble"), StringComparison.Ordinal);
            return;
        }

        Assert.Null(page.Frame.TextOrNull("trouble"));
        Assert.Equal(watched, RowsOf(page));
    }

    [Fact]
    public void Crashes_and_operations_by_hand_are_taken_over()
    {
        var page = Stepped(Page.Watch("raft").Type("raft put colour blue"), 20).Type("node kill n2");
        var watched = RowsOf(Stepped(Stepped(page, 10).Type("node start n2"), 10));
        Assert.Equal(watched, RowsOf(page.Do("take-over")));
        Assert.Contains("only the scenario's own operations", page.Ask("schedule").Text("error"), StringComparison.Ordinal);
    }

    [Fact]
    public void The_checker_answers_for_the_moment_that_was_watched_and_a_cluster_can_play_it()
    {
        Assert.Equal(2, Stepped(Page.Watch("paxos"), 1).Do("take-over").Check(("values", true)).List("values").Count);
        var late = Stepped(Page.Watch("paxos"), 60).Do("take-over");
        Assert.Single(late.Check(("values", true)).List("values"));
        Assert.NotEmpty(JsonNode.Parse(late.Ask("schedule").Text("text"))!.List("steps"));
    }

    private static Page Stepped(Page page, int steps)
    {
        for (var step = 0; step < steps; step++)
        {
            page.Do("step");
        }

        return page;
    }

    private static List<string> RowsOf(Page page) => [.. page.Scenario.List("parts").Select(part => part!["rows"]!.ToJsonString())];
}
