using ActorLab.Algorithms.ChandyLamport;
using ActorLab.Checking;

namespace ActorLab.Tests.ChandyLamport;

public sealed class CheckerTests
{
    /// <summary>Pinned: a count that moves means that the roles, the properties or the kernel changed.</summary>
    [Theory]
    [InlineData(2, 2, 1, 1, 31)]
    [InlineData(2, 2, 2, 1, 215)]
    [InlineData(2, 2, 2, 0, 148)]
    [InlineData(3, 1, 1, 0, 67)]
    public void Every_reachable_world_is_right(int nodes, int transfers, int snapshots, int collect, int distinct)
    {
        var result = ModelChecker.Check(SnapshotScenario.Family.With(
            ("nodes", nodes), ("transfers", transfers), ("snapshots", snapshots), ("collect", collect)));
        Assert.True(result.Passed, string.Join(", ", result.Verdicts.Select(verdict => $"{verdict.Property.Name}: {verdict.Kind}")));
        Assert.Equal(distinct, result.Distinct);
    }

    /// <summary>Markers divide nothing where a message overtakes them.</summary>
    [Fact]
    public void Channels_that_reorder_break_Chandy_and_Lamport()
    {
        var result = ModelChecker.Check(SnapshotScenario.Family.With(("nodes", 2), ("fifo", 0)));
        Assert.Equal(VerdictKind.Violated, result[SnapshotProperties.RecordedTotal].Kind);
        Assert.InRange(result[SnapshotProperties.RecordedTotal].Story!.Steps.Count, 5, 5);
    }
}
