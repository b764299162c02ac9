using ActorLab.Algorithms.Transactions;
using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Simulation;
using ActorLab.Workbench;
using Xunit.Abstractions;

namespace ActorLab.Tests.Transactions;

[Trait("Tier", "CI")]
public sealed class ExplorationTests(ITestOutputHelper output)
{
    [Theory]
    [InlineData("case=1", 0, 5_341)]
    [InlineData("level=3 case=2", 1, 17_166)]
    [InlineData("level=3 case=3", 0, 1_396)]
    [InlineData("level=3 case=4 nodes=2 moves=1", 0, 40_916)]
    [InlineData("level=3 case=4 timeouts=1", 0, 10_477)]
    [InlineData("level=5 case=4 skew=0", 0, 29_112)]
    public void Every_reachable_world_is_right(string values, int crashes, int distinct)
    {
        var result = ModelChecker.Check(Checked(values) with { Faults = new FaultBudget(crashes) });
        Assert.True(result.Passed, string.Join(", ", result.Verdicts.Select(verdict => $"{verdict.Property.Name}: {verdict.Kind}")));
        Assert.Equal(distinct, result.Distinct);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    [InlineData(5)]
    [Trait("Tier", "Weekly")]
    public void Every_level_keeps_its_promise_under_faults(int level)
    {
        var faults = level == 5 ? FaultMixes.CutOff : FaultOptions.All; // All of them include clocks beyond their bound.
        var (scenario, options) = MutantMatrix.RunsOf(TxScenario.Family, new($"level={level} nodes=3 moves=2", faults, time: 14, quiet: 9));
        output.WriteLine(Simulator.RunMany(scenario, options, Seeds.Of(20)).RequireHolds(Seeds.Reproduce(nameof(ExplorationTests))));
    }

    private static Scenario Checked(string values) =>
        HistoryJudge.ForChecker(TxScenario.Family, new ScenarioArguments(TxScenario.Name, TxScenario.Family.Parameters, ScenarioArguments.Read(values)));
}
