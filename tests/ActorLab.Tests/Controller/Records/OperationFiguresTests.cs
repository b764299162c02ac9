using ActorLab.Controller;

namespace ActorLab.Tests.Runs;

public sealed class OperationFiguresTests
{
    [Theory]
    [InlineData(11, 0.99, 11)]
    [InlineData(200, 0.99, 198)]
    [InlineData(11, 0.5, 6)]
    [InlineData(0, 0.5, 0)]
    public void A_percentile_is_the_least_time_that_covers_its_share(int count, double share, double millis) =>
        Assert.Equal(millis, OperationFigures.Millis([.. Enumerable.Range(1, count).Select(number => number * 1_000L)], share));
}
