using ActorLab.Algorithms.Spanner;
using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Simulation;
using ActorLab.Workbench;
using Xunit.Abstractions;

namespace ActorLab.Tests.Spanner;

[Trait("Tier", "Weekly")]
public sealed class ExplorationTests(ITestOutputHelper output)
{
    [Theory]
    [InlineData("nodes=1 ranges=1 case=2 skew=0", 3_444)]
    [InlineData("nodes=2 replicas=1 case=1 skew=0", 275_740)]
    [InlineData("nodes=1 ranges=1 case=3 skew=0 ticks=6", 28_887)]
    [InlineData("nodes=1 ranges=1 spares=1 case=4 skew=0", 405_382)]
    public void Every_reachable_world_is_right(string values, int distinct)
    {
        var arguments = new ScenarioArguments(SpannerScenario.Name, SpannerScenario.Family.Parameters, ScenarioArguments.Read(values));
        var result = ModelChecker.Check(HistoryJudge.ForChecker(SpannerScenario.Family, arguments));
        Assert.True(result.Passed, string.Join(", ", result.Verdicts.Select(verdict => $"{verdict.Property.Name}: {verdict.Kind}")));
        Assert.Equal(distinct, result.Distinct);
    }

    [Fact]
    public void It_is_strictly_serializable_under_all_faults_while_ranges_split_and_move()
    {
        var (scenario, options) =
            MutantMatrix.RunsOf(SpannerScenario.Family, new("nodes=5 spares=2", FaultOptions.All, time: 15, quiet: 7));
        output.WriteLine(Simulator.RunMany(scenario, options, Seeds.Of(10)).RequireHolds(Seeds.Reproduce(nameof(ExplorationTests))));
    }
}
