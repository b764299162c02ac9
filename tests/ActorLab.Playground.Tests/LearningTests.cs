using System.Text.Json.Nodes;
using ActorLab.Lab;
using ActorLab.Playground;

namespace ActorLab.Tests.Playground;

/// <summary>Lessons in the playground's engine, from the files that the site has.</summary>
public sealed class LearningTests
{
    private static readonly Course Course = new(Page.Algorithms);

    private readonly Page _page = new();

    public static TheoryData<string> Names => [.. Course.All.Select(plan => plan.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    [Trait("Tier", "CI")]
    public void Every_step_that_claims_to_run_comes_true(string name)
    {
        var state = Start(name);
        var needsProcesses = name is "stateless-service" or "crdt" or "acid" or "atomicity" or "mvcc";
        Assert.Equal(needsProcesses, state.Count("runnable") < state.Count("steps"));
        foreach (var step in Course.Find(name).Steps)
        {
            Send("next");
            state = Send("next");
            Assert.True(state.TextOrNull("phase") == "seen", $"{state}");
            Assert.Equal(state.Flag("needsProcesses"), state.List("transcript").Count == 0);
            Send("skip");
        }
    }

    [Theory]
    [InlineData("do: lab check increment --property fin\nsee: fin is violated", "seen")]
    [InlineData("do: lab check increment --property fin\nsee: fin holds", "missed")]
    [InlineData("do: lab check nothing", "missed")]
    [InlineData("do: lab simulate ben-or --runs 2\nsee: 2 runs, 0 violations", "seen")]
    [InlineData("do: lab mutants paxos:makes-up-a-value --by checker\nsee: gives up", "seen")]
    [InlineData("until: quorum get colour\nsee: purple", "missed")]
    public void A_step_is_judged_by_its_output(string commands, string phase)
    {
        Assert.Equal(1, Start("cap", $"title: T\nrun: quorum\nstep: S\n{commands}\nwhy: W").Count("runnable"));
        Assert.Equal(phase, Send("next").Text("phase"));
    }

    [Fact]
    public void No_console_step_runs_after_one_that_cannot()
    {
        string[] commands = ["lab experiment cap", "node kill n1", "log tail", "node start n1", "lab check increment"];
        var first = Start("cap", "title: T\nrun: quorum\n" + string.Concat(commands.Select(line => $"step: S\ndo: {line}\nwhy: W\n")));
        JsonNode[] states = [first, .. commands.Skip(1).Select(_ => Send("skip"))];
        Assert.Equal([true, false, true, true, false], states.Select(state => state.Flag("needsProcesses")));
    }

    [Fact]
    public void The_reason_for_a_wrong_answer_comes_after_the_step()
    {
        Assert.Equal("No lesson is open.", Send("next").Text("error"));
        Start("cap");
        Assert.Contains("choose from a, b, c", Send("answer", "z").Text("error"), StringComparison.Ordinal);
        Assert.Null(Send("answer", "c")["whyNot"]);
        Assert.StartsWith("It stops only the writes", Send("next").Text("whyNot"), StringComparison.Ordinal);
    }

    private JsonNode Start(string name, string? text = null)
    {
        var source = BuiltSite.Json($"lessons/{name}.json")["start"]!["source"]!;
        source["text"] = text ?? source.Text("text");
        return _page.Ask("lesson", ("command", "start"), ("source", source));
    }

    private JsonNode Send(string command, string? letter = null) => _page.Ask("lesson", ("command", command), ("letter", letter));
}
