using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Lab;
using ActorLab.Workbench;

namespace ActorLab.Tests.Runs;

/// <summary>What <c>lab test</c> decides before any node starts.</summary>
public sealed class TestCommandTests
{
    [Theory]
    [InlineData("", "needs the name of an algorithm")]
    [InlineData("rafft", "raft")]
    [InlineData("raft:forgets", "raft:forgets-its-vote")]
    [InlineData("raft --rate 0", "--rate needs a whole number from 1")]
    [InlineData("raft --time 0s", "--time needs a time above 0")]
    [InlineData("raft --seed x", "--seed needs a whole number")]
    [InlineData("raft --set colour=3", "colour")]
    [InlineData("raft --faults luck", "luck")]
    [InlineData("raft --faults luck", "slow, clock")]
    [InlineData("raft --faults crash,disk.rot", "cannot strike disk.rot")]
    [InlineData("raft --faults partition=1ms --time 1h", "a plan holds 10,000")]
    [InlineData("raft --plan no-such.json", "no-such.json")]
    [InlineData("raft --port 1", "add --against")]
    [InlineData("raft --against --nodes 3", "leave --nodes out")]
    [InlineData("raft --against --data no-such-lab", "No lab is running")]
    [InlineData("raft --junit no-such-folder/junit.xml", "there is no folder")]
    [InlineData("ping-pong", "has no workload")]
    [InlineData("ping-pong --nodes 7", "has 2 nodes")]
    [Trait("Tier", "CI")]
    public async Task Bad_input_gets_one_sentence(string line, string words)
    {
        var (error, folder) = (new StringWriter(), Directory.CreateTempSubdirectory("tests-"));
        try
        {
            var exit = await LabCommandLine.Run(["test", .. line.Split(' ', StringSplitOptions.RemoveEmptyEntries), "--out", folder.FullName], error);

            Assert.Equal(2, exit);
            Assert.Contains(words, Assert.Single(error.ToString().Split('\n', StringSplitOptions.RemoveEmptyEntries)));
            Assert.Empty(folder.GetFileSystemInfos());
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    [Fact]
    public void All_means_what_the_algorithm_promises_to_survive()
    {
        Assert.Subset(new HashSet<string> { "Crash", "PowerCut" }, KindsOf("three-phase", "all"));
        Assert.Contains("Cut", KindsOf("three-phase", "all,partition"));
        Assert.DoesNotContain("Crash", KindsOf("crdt", "all"));
        Assert.Contains("Clock", KindsOf("hybrid", "all"));
    }

    [Fact]
    public void The_command_that_runs_it_again_has_every_switch() => Assert.Equal(
        "lab test tx --set ranges=2 --nodes 4 --faults all,clock --plan '/my plans/a.json' --time 90s --rate 10 --clients 2 --recovery 5s --seed -3",
        new TestRequest("tx", new Dictionary<string, string> { ["ranges"] = "2" }, -3, TimeSpan.FromSeconds(90))
        {
            Nodes = 4,
            Faults = "all,clock",
            Plan = "/my plans/a.json",
            Rate = 10,
            Clients = 2,
            Recovery = TimeSpan.FromSeconds(5),
        }.Command());

    private static HashSet<string> KindsOf(string name, string faults)
    {
        var request = new TestRequest(name, new Dictionary<string, string>(), 1, TimeSpan.FromMinutes(5)) { Faults = faults };
        var plan = TestSubjects.Of(request).PlanFor(request, new Scenario { Name = name, Placements = [] }, NodeId.Range(3).ToSet());
        return [.. FaultSpans.FaultsOf(plan).Select(fault => fault.Action.GetType().Name)];
    }
}
