using System.Text.Json.Nodes;
using ActorLab.BrowserPrograms;
using ActorLab.Playground;
using ActorLab.Workbench;

namespace ActorLab.Tests.Playground;

/// <summary>Lessons in the playground's engine, from the files that the site has.</summary>
public sealed class LearningTests
{
    private const string Paxos = "do: model open single-decree-paxos --crashes 1\n";

    private static readonly Course Course = new(Page.Algorithms);

    private readonly Page _page = new();

    /// <summary>Akka's engine runs only in a browser, so the specs have its lessons.</summary>
    public static TheoryData<string> Names =>
        [.. Course.All.Where(plan => !ClusterLessonHost.Takes(plan) && !Course.NeedsPlayground(plan)).Select(plan => plan.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    [Trait("Tier", "CI")]
    public void Every_step_comes_true_and_its_last_picture_can_be_explored(string name)
    {
        Start(name);
        foreach (var step in Course.Find(name).Steps)
        {
            var state = Send("run");
            state = step.Goal is null ? state : Send("run");
            Assert.True(state.TextOrNull("phase") == "seen", $"{state}");
            if (step.Commands[0].Line.Split(' ') is not (["lab", "experiment", ..] or ["model", "history", ..]))
            {
                var frame = LastFrameOf(state);
                var explored = new Page().Do("open", ("saved", frame["play"]!["saved"]));
                Assert.Null(explored.Frame["trouble"]);
                Assert.Equal($"{frame["scenarios"]![0]!["parts"]}", $"{explored.Scenario["parts"]}");
            }

            Send("advance");
        }
    }

    [Theory]
    [InlineData("do: lab check increment --property fin\nsee: fin is violated", "seen")]
    [InlineData("do: lab check increment --property fin\nsee: fin holds", "missed")]
    [InlineData("do: lab check nothing", "missed")]
    [InlineData("do: lab simulate ben-or --runs 2\nsee: 2 runs, 0 violations", "seen")]
    [InlineData("do: lab mutants paxos:makes-up-a-value --by checker\nsee: gives up", "seen")]
    [InlineData("until: quorum get colour\nwithin: 2s\nsee: purple", "missed")]
    [InlineData("do: model show", "missed")]
    [InlineData("do: model open nothing", "missed")]
    [InlineData("do: model open single-decree-paxos --property Nothing", "missed")]
    [InlineData(Paxos + "do: model take \"n1 crashes\"\ndo: model show\nsee: n1/* down", "seen")]
    [InlineData(Paxos + "do: model mark up\ndo: model take \"n1 crashes\"\ndo: model back up\nnot: down", "seen")]
    [InlineData(Paxos + "do: model take \"n1 sings\"\nsee: n1 crashes", "missed")]
    [InlineData(Paxos + "do: model deliver Nothing", "missed")]
    public void A_step_is_judged_by_its_output(string commands, string phase)
    {
        Start("pacelc", $"title: T\nstep: S\n{commands}\nwhy: W");
        Assert.Equal(phase, Send("run").Text("phase"));
    }

    [Fact]
    public void A_check_ends_on_the_picture_of_its_violation()
    {
        var before = Start("pacelc", "title: T\nstep: S\ndo: lab check increment --property fin\nsee: violated\nwhy: W");
        Assert.DoesNotContain("broken", $"{LastFrameOf(before)["scenarios"]}", StringComparison.Ordinal);
        Assert.Contains("broken", $"{LastFrameOf(Send("run"))["scenarios"]}", StringComparison.Ordinal);
    }

    [Fact]
    public void The_reason_for_a_wrong_answer_and_the_second_highlight_come_after_the_step()
    {
        Assert.Equal("No lesson is open.", Send("run").Text("error"));
        var before = Start("pacelc", $"title: T\nstep: S\nlook: n1\npredict: Q\nright: R\nwrong: X\nbut: B\n{Paxos}look: n2, n3\nwhy: W");
        Assert.Null(before["whyNot"]);
        Assert.Equal(["n1"], before["look"].Texts(""));
        Assert.Contains("choose from a, b", Send("run", "z").Text("error"), StringComparison.Ordinal);

        var after = Send("run", "b");
        Assert.Equal("B", after.Text("whyNot"));
        Assert.Equal(["n2", "n3"], after["look"].Texts(""));
    }

    private JsonNode LastFrameOf(JsonNode state) => _page.Ask("lesson", ("command", "shot"), ("number", state["shots"]!["to"]))["frame"]!;

    private JsonNode Start(string name, string? text = null)
    {
        var source = BuiltSite.Json($"lessons/{name}.json")["source"]!;
        source["text"] = text ?? source.Text("text");
        return _page.Ask("lesson", ("command", "start"), ("source", source));
    }

    private JsonNode Send(string command, string? letter = null) => _page.Ask("lesson", ("command", command), ("letter", letter));
}
