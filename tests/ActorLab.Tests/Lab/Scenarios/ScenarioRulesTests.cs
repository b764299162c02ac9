using ActorLab.Core;
using ActorLab.Lab;

namespace ActorLab.Tests.Scenarios;

/// <summary>What the lab asks of the scenarios that it runs.</summary>
public sealed class ScenarioRulesTests
{
    [Fact]
    public void Every_scenario_of_the_lab_says_where_it_may_end() => Assert.DoesNotContain(
        AlgorithmIndex.CheckNames.Select(CheckFamily.Find),
        known => known.With(new Dictionary<string, int>(), new CheckWorld()).Scenario is { ValidEnd: null });

    [Theory]
    [InlineData("check pbft-model --set traitors=5")]
    [InlineData("check pbft-model --set quorum=5")]
    [InlineData("check pbft-model --set f=4")]
    [InlineData("simulate lying-raft --set first=4")]
    [InlineData("simulate ben-or-byzantine --set ones=7")]
    public async Task Too_few_nodes_are_bad_input(string line) =>
        Assert.Equal(2, await LabCommandLine.Run(line.Split(' '), new StringWriter()));
}
