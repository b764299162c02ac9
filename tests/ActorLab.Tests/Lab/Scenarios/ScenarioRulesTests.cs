using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Lab;
using ActorLab.Workbench;

namespace ActorLab.Tests.Scenarios;

/// <summary>What the lab asks of the scenarios that it runs.</summary>
public sealed class ScenarioRulesTests
{
    [Fact]
    public void Every_scenario_of_the_lab_says_where_it_may_end() => Assert.DoesNotContain(
        AlgorithmIndex.CheckNames.Select(name => CheckFamily.Find(AlgorithmIndex.Known, name)),
        known => known.With(new Dictionary<string, int>(), new CheckWorld()).Scenario is { ValidEnd: null });

    [Theory]
    [InlineData("check pbft-model --set traitors=5")]
    [InlineData("check pbft-model --set quorum=5")]
    [InlineData("check pbft-model --set f=4")]
    [InlineData("simulate lying-raft --set first=4")]
    [InlineData("simulate ben-or-byzantine --set ones=7")]
    public async Task Too_few_nodes_are_bad_input(string line) =>
        Assert.Equal(2, await LabCommandLine.Run(line.Split(' '), new StringWriter()));

    [Fact]
    public void Counters_without_an_update_are_not_judged()
    {
        var result = ModelChecker.Check(AlgorithmIndex.Family("crdt").With(("updates", 0)));
        Assert.Equal((VerdictKind.NotJudged, false), (result["Counters Count"].Kind, result.Passed));
        Assert.Contains("Counters Count was not checked, because no state has any counter update.", result.Remarks);
        Assert.DoesNotContain(result.Remarks, remark => remark.Contains("fair behaviour", StringComparison.Ordinal));
    }

    [Fact]
    public void The_tests_without_Akka_know_all_classics_but_the_CRDTs() =>
        Assert.Equal(["crdt"], Classics.All.Except(BuiltIn.Algorithms.All).Select(algorithm => algorithm.Name));
}
