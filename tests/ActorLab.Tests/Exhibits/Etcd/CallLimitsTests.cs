using ActorLab.Exhibits.Etcd;

namespace ActorLab.Tests.Etcd;

public sealed class CallLimitsTests
{
    private static readonly DateTime Now = DateTime.UnixEpoch;

    [Theory]
    [InlineData(100, 90)]
    [InlineData(10_000, 9_000)]
    [InlineData(60_000, 54_000)]
    public void The_role_gives_up_a_tenth_early_and_is_heard_until_the_deadline(int leftMillis, int roleMillis)
    {
        var left = TimeSpan.FromMilliseconds(leftMillis);

        Assert.Equal(new(TimeSpan.FromMilliseconds(roleMillis), left), CallLimits.Of(Now + left, Now));
    }

    [Fact]
    public void A_deadline_may_be_past_or_far_or_missing()
    {
        Assert.Equal(TimeSpan.Zero, CallLimits.Of(Now.AddSeconds(-1), Now).OfRole);
        Assert.Equal(TimeSpan.FromSeconds(60), CallLimits.Of(Now.AddYears(5000), Now).OfRole);
        Assert.Equal(TimeSpan.FromSeconds(5), CallLimits.Of(DateTime.MaxValue, Now).OfRole);
    }
}
