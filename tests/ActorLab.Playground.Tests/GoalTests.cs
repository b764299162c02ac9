using System.Text.Json.Nodes;
using ActorLab.Playground;
using ActorLab.Workbench;

namespace ActorLab.Tests.Playground;

/// <summary>A reader's moves towards the goals of lessons, in the playground's engine.</summary>
public sealed class GoalTests
{
    private const int MaxMoves = 30;

    private const string ChosenTwice = """
        title: T
        step: S
        do: model open paxos:accepts-every-value --set learners=0,lossy=1 --property Consistency
        do: model take "propose v1"
        do: model deliver
        do: model take "propose v2"
        goal: G
        do: model deliver "to n1; to n2"
        check: model show
        see: Consistency is broken
        why: W
        step: After
        do: model show
        see: n3/acceptor: * accepted v1
        why: W
        """;

    private readonly Page _page = new();

    public static TheoryData<string> Names => LearningTests.Names;

    public static TheoryData<string> Algorithms => SteeringTests.Algorithms();

    [Theory]
    [MemberData(nameof(Names))]
    [Trait("Tier", "CI")]
    public void Each_goal_is_reached_by_its_hints_and_not_by_doing_nothing(string name)
    {
        foreach (var (place, step) in new Course(Page.Algorithms).Find(name).Steps.Index().Where(pair => pair.Item.Goal is not null))
        {
            Start(name, step: place + 1);
            var state = Send("run");
            for (var waits = 0; waits < 3; waits++)
            {
                Assert.True(Move(LessonGoal.Wait).TextOrNull("phase") == "goal", $"Waiting reaches: {step.Goal!.Text}");
            }

            for (var waits = 0; waits < 3; waits++)
            {
                state = Send("undo");
            }

            for (var moves = 0; state.TextOrNull("phase") == "goal" && moves < MaxMoves; moves++)
            {
                state = Move(Send("ponder")["goal"]!.TextOrNull("next") ?? LessonGoal.Wait);
            }

            Assert.True(state.TextOrNull("phase") == "seen", $"{step.Goal!.Text} {state}");
        }
    }

    [Fact]
    public void Another_way_counts_and_the_lesson_goes_on_from_its_own()
    {
        Pose(ChosenTwice);
        Assert.Equal("goal", Move("model deliver \"to n3\"").Text("phase"));
        Assert.Equal("seen", Move("model deliver \"to n2\"").Text("phase"));

        Send("advance");

        Assert.Equal("seen", Send("run").Text("phase"));
    }

    [Theory]
    [InlineData("Consistency is broken")]
    [InlineData("a majority accepted v2")]
    public void A_dead_end_is_named_only_while_it_is_one(string pattern)
    {
        Pose(ChosenTwice.Replace("Consistency is broken", pattern, StringComparison.Ordinal));
        Move("model drop \"to n1\"");
        var detour = Send("ponder")["goal"]!;
        Assert.Null(detour["deadEnd"]);
        Assert.Matches("^model move .*n[23]/acceptor", detour.Text("next"));

        Move("model drop \"to n2\"");
        Assert.Contains("has tried all that can still happen", Send("ponder")["goal"]!.Text("deadEnd"), StringComparison.Ordinal);

        Send("undo");
        Assert.Null(Send("ponder")["goal"]!["deadEnd"]);
    }

    [Fact]
    public void An_attack_that_is_meant_to_fail_does_not_end_before_it_has()
    {
        Pose(ChosenTwice.Replace("goal:", "again:", StringComparison.Ordinal));
        Move("model drop");
        Assert.Contains("does not put the new rule to the test", Send("ponder")["goal"]!.Text("deadEnd"), StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(Algorithms))]
    [Trait("Tier", "Weekly")]
    public void Each_puzzle_is_reached_by_its_hints_and_not_by_doing_nothing(string algorithm)
    {
        foreach (var (name, file) in BuiltSite.Json($"levels/{algorithm}.json").AsObject())
        {
            var state = _page.Ask("lesson", ("command", "start"), ("source", file!["source"]!.DeepClone()));
            Assert.True(Send("run").TextOrNull("phase") == "goal", $"{name} is not posed: {state}");
            Assert.True(Move(LessonGoal.Wait).TextOrNull("phase") == "goal", $"Waiting solves {name}");
            state = Send("undo");
            foreach (var _ in file["source"]!.List("solution").Skip(1))
            {
                state = Move(Send("ponder")["goal"]!.Text("next"));
            }

            Assert.True(state.TextOrNull("phase") == "seen", $"{name}: {state}");
        }
    }

    [Fact]
    public void Refusals_of_stale_requests_are_no_split_vote()
    {
        Start("raft", step: 6);
        Send("run");
        Move("model take \"n2/server: timer election; n2/server: timer election; n2/server: timer election\"");
        foreach (var term in new[] { 3, 2, 1 })
        {
            Assert.Equal("goal", Move($"model take \"n3/server receives RequestVote * Term = {term}, LastLogIndex\"").Text("phase"));
        }
    }

    [Theory]
    [InlineData("n1; n2", "seen")]
    [InlineData("n2; n1", "seen")]
    [InlineData("n1; n3", "goal")]
    [InlineData("n2; n3", "goal")]
    public void Sequences_of_got_and_also_are_matched_each_by_itself(string receivers, string phase)
    {
        Pose(WithConditions("got: n1/acceptor gets Accept\nalso: acceptor gets Accept\nunless: from its proposer\nalso: n2/acceptor gets"));
        var phases = receivers.Split("; ").Select(node => Move($"model deliver \"to {node}\"").Text("phase")).ToList();
        Assert.Equal(["goal", phase], phases);
    }

    [Fact]
    public void A_line_that_matches_unless_does_not_count()
    {
        Pose(WithConditions("got: gets Accept\nunless: n3/acceptor"));
        Assert.Equal("goal", Move("model deliver \"to n3\"").Text("phase"));
        Assert.Equal("seen", Move("model deliver \"to n1\"").Text("phase"));
        Assert.Contains("directly after", Start("pacelc", WithConditions("unless: n3")).Text("error"), StringComparison.Ordinal);
    }

    [Fact]
    public void At_the_console_only_the_steps_count_that_the_stage_offers()
    {
        Pose(WithConditions("allow: n1/acceptor gets\nbutton: B = model deliver \"to n2\"\ngot: gets Accept\ngot: gets Accept"));
        Assert.Equal("goal", Move("model offers").Text("phase"));
        Assert.Equal("goal", Move("model offers").Text("phase"));
        Assert.Contains("A goal is open", Move("model open paxos").Text("error"), StringComparison.Ordinal);
        Assert.Contains("Nothing that can happen", Move("model take \"n3/acceptor gets\"").Text("error"), StringComparison.Ordinal);
        Assert.Equal("goal", Move("model deliver").Text("phase"));
        Assert.Equal("seen", Move("model deliver \"to n2\"").Text("phase"));
    }

    [Fact]
    public void Parameters_beside_those_of_the_mutant_are_refused()
    {
        Start("pacelc", ChosenTwice.Replace("--set", "--as-caught --set", StringComparison.Ordinal));
        Assert.Contains("so leave out --set", Send("run").ToJsonString(), StringComparison.Ordinal);
    }

    [Fact]
    public void Undoing_uses_up_no_branches_and_a_refused_move_is_none()
    {
        Pose(ChosenTwice);
        for (var round = 0; round <= 2 * Branches<Moment>.MaxBranches; round++)
        {
            Assert.Equal(1, Move($"model drop \"to n{1 + (round % 3)}\"")["goal"]!.Count("moves"));
            Send("undo");
        }

        Assert.Contains("cannot happen", Move("model move nothing").Text("error"), StringComparison.Ordinal);
        Assert.Contains("runs no program", Move("lab check increment").Text("error"), StringComparison.Ordinal);
        Assert.Equal("You have made no move yet.", Send("undo").Text("error"));
        Assert.Equal("seen", Send("run").Text("phase"));
        Assert.Contains("No goal is open", Move("model deliver").Text("error"), StringComparison.Ordinal);
    }

    [Fact]
    public void Undo_takes_back_what_simulated_nodes_have_done()
    {
        Pose("title: T\nstep: S\ngoal: G\ndo: node kill n1,n2\ncheck: node list\nnot: n1 running\nnot: n2 running\nwhy: W");
        Move("node kill n1");
        Send("undo");
        Assert.Equal("goal", Move("node kill n2").Text("phase"));
        Assert.Equal("seen", Move("node kill n1").Text("phase"));
    }

    [Fact]
    public void A_move_that_spoils_a_goal_on_nodes_is_a_dead_end_until_it_is_undone()
    {
        Pose("title: T\nstep: S\ngoal: G\nspoils: node kill n3\ndo: node kill n1\ncheck: node list\nnot: n1 running\nwhy: W");
        Assert.Null(Move("node kill n2")["goal"]!.TextOrNull("deadEnd"));
        Move("node kill n3");
        Assert.Contains("out of reach", Move(LessonGoal.Wait)["goal"]!.Text("deadEnd"), StringComparison.Ordinal);
        Send("undo");
        Assert.Null(Send("undo")["goal"]!.TextOrNull("deadEnd"));
    }

    private static string WithConditions(string lines) =>
        ChosenTwice.ReplaceLineEndings("\n").Replace("check: model show\nsee: Consistency is broken", lines, StringComparison.Ordinal);

    private void Pose(string text)
    {
        Start("pacelc", text);
        Assert.Equal("goal", Send("run").Text("phase"));
    }

    private JsonNode Start(string name, string? text = null, int step = 1)
    {
        var source = BuiltSite.Json($"lessons/{name}.json")["source"]!;
        source["text"] = text ?? source.Text("text");
        return _page.Ask("lesson", ("command", "start"), ("source", source), ("step", step));
    }

    private JsonNode Send(string command) => _page.Ask("lesson", ("command", command));

    private JsonNode Move(string line) => _page.Ask("lesson", ("command", "move"), ("line", line));
}
