using ActorLab.Algorithms.Mutex;
using ActorLab.Checking;

namespace ActorLab.Tests.Mutex;

public sealed class CheckerTests
{
    /// <summary>Pinned: a count that moves means that the roles, the properties or the kernel changed.</summary>
    [Theory]
    [InlineData("mutex", 2, 2, 68)]
    [InlineData("mutex", 2, 4, 570)]
    [InlineData("mutex", 3, 3, 4_142)]
    [InlineData("lamport", 2, 4, 3_028)]
    [InlineData("lamport", 3, 2, 2_261)]
    [InlineData("maekawa", 3, 3, 838)]
    [InlineData("maekawa", 7, 3, 8_144)]
    [Trait("Tier", "CI")]
    public void Every_reachable_world_is_right(string name, int nodes, int entries, int distinct)
    {
        var family = MutexAlgorithm.Value.Families.Single(family => family.Name == name);
        var result = ModelChecker.Check(family.With(("nodes", nodes), ("entries", entries)));
        Assert.True(result.Passed, string.Join(", ", result.Verdicts.Select(verdict => $"{verdict.Property.Name}: {verdict.Kind}")));
        Assert.Equal(distinct, result.Distinct);
    }

    [Fact]
    public void Lamport_needs_links_that_keep_order()
    {
        var result = ModelChecker.Check(
            LamportScenario.Family.With(("nodes", 2), ("fifo", 0)), new CheckOptions { Properties = [MutexProperties.MutualExclusion] });
        Assert.Equal(VerdictKind.Violated, result[MutexProperties.MutualExclusion].Kind);
    }

    /// <summary>Each property alone is enough to catch a mutant. The catalogue of mutants has tests of its own.</summary>
    [Theory]
    [InlineData(MutexProperties.MutualExclusion, "replies-at-once")]
    [InlineData(MutexProperties.MutualExclusion, "counts-only-its-own")]
    [InlineData(MutexProperties.RequestsInOrder, "lets-the-higher-node-first")]
    [InlineData(MutexProperties.NoIncrementIsLost, "replies-at-once")]
    [InlineData(MutexProperties.NoIncrementIsLost, "leaves-before-it-has-written")]
    [InlineData(MutexProperties.NoStarvation, "ignores-the-tie-break")]
    [InlineData(MutexProperties.NoStarvation, "forgets-deferred-replies")]
    public void Each_property_catches_a_mutant(string property, string name)
    {
        var mutant = MutexMutants.All.Single(mutant => mutant.Name == name);
        Assert.Contains(property, mutant.Breaks);
        var result = ModelChecker.Check(mutant.Family.With(mutant.Check!.Values), new CheckOptions { Properties = [property] });
        Assert.Null(result.Failure);
        Assert.Equal(VerdictKind.Violated, result[property].Kind);
    }
}
