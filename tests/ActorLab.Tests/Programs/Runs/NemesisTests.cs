using ActorLab.Controller;
using ActorLab.Core;

namespace ActorLab.Tests.Programs;

public sealed class NemesisTests
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(25)]
    public void Every_run_gets_a_partition_that_cuts_something(int nodes) => Assert.All(Enumerable.Range(0, 100), seed =>
    {
        var first = FaultPlanner.ByTurns(NodeId.Range(nodes), "partition", seed, 2 * Interval, Interval).First();

        Assert.NotEmpty(Assert.IsType<FaultAction.Cut>(first.Action).Links);
        Assert.InRange(first.At, TimeSpan.Zero, Interval);
    });

    [Fact]
    public void Cuts_of_four_shapes_and_healings_take_turns()
    {
        var faults = FaultPlanner.ByTurns(NodeId.Range(9), "partition", 1, TimeSpan.FromHours(3), Interval).ToList();

        Assert.All(faults.Index(), one => Assert.Equal(one.Index % 2 == 1, one.Item.Action is FaultAction.Heal));
        Assert.InRange(faults.Count, 1_000, 1_160);
        Assert.Equal(
            [16, 28, 36, 40], faults.Select(one => one.Action).OfType<FaultAction.Cut>().Select(cut => cut.Links.Count).Distinct().Order());
        Assert.Equal(faults, FaultPlanner.ByTurns(NodeId.Range(9), "partition", 1, TimeSpan.FromHours(3), Interval));
    }
}
