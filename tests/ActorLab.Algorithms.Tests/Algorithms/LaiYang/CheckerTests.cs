using ActorLab.Algorithms.ChandyLamport;
using ActorLab.Algorithms.LaiYang;
using ActorLab.Checking;

namespace ActorLab.Tests.LaiYang;

public sealed class CheckerTests
{
    [Theory]
    [InlineData(2, 2, 1, 1, 77)]
    [InlineData(2, 2, 2, 0, 401)]
    [InlineData(3, 1, 1, 0, 111)]
    public void Every_reachable_world_is_right(int nodes, int transfers, int snapshots, int collect, int distinct)
    {
        var result = ModelChecker.Check(LaiYangScenario.Family.With(
            ("nodes", nodes), ("transfers", transfers), ("snapshots", snapshots), ("collect", collect)));
        Assert.True(result.Passed, string.Join(", ", result.Verdicts.Select(verdict => $"{verdict.Property.Name}: {verdict.Kind}")));
        Assert.Equal(distinct, result.Distinct);
    }

    [Fact]
    public void Channels_that_reorder_break_nothing() => Assert.True(ModelChecker.Check(LaiYangScenario.Family.With(("nodes", 2))).Passed);

    [Theory]
    [InlineData("lai-yang:sends-white", 7)]
    [InlineData("lai-yang:does-not-count", 4)]
    public void Each_mutant_records_a_wrong_total(string name, int steps)
    {
        var mutant = LaiYangMutants.All.Single(one => one.Family.Name == name);
        Assert.Equal(SnapshotProperties.RecordedTotal, mutant.Breaks[0]);
        var result = ModelChecker.Check(mutant.Family.With([.. mutant.Check!.Values.Select(pair => (pair.Key, pair.Value))]));
        Assert.Null(result.Failure);
        Assert.Equal(VerdictKind.Violated, result[SnapshotProperties.RecordedTotal].Kind);
        Assert.Equal(steps, result[SnapshotProperties.RecordedTotal].Story!.Steps.Count);
    }
}
