using ActorLab.Programs;

namespace ActorLab.Tests.Programs;

public sealed class ChallengeTests
{
    [Theory]
    [InlineData(29.9, 399L, 599L, 3)]
    [InlineData(30.0, 400L, 599L, 1)]
    [InlineData(1.0, null, null, 1)]
    public void A_figure_must_be_known_and_below_its_limit(double messages, long? median, long? max, int met)
    {
        Assert.Equal(met, Challenge.All.Single(one => one.Name == "3d").Check(messages, median, max).Count(limit => limit.IsMet));
    }
}
