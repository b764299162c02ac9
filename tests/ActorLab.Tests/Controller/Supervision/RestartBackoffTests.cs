using ActorLab.Controller;

namespace ActorLab.Tests.Lab;

public sealed class RestartBackoffTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    [Fact]
    public void The_wait_doubles_until_a_process_has_run_for_a_while()
    {
        var backoff = new RestartBackoff();
        Assert.Equal([1, 2, 4, 8, 16, 32, 32], Enumerable.Range(0, 7).Select(_ => backoff.Ended(default, Second).TotalSeconds).ToList());
        Assert.Equal((true, false), (backoff.HoldsBack(31 * Second), backoff.HoldsBack(32 * Second)));
        Assert.Equal(Second, backoff.Ended(default, 10 * Second));
        Assert.False(backoff.HoldsBack(default));
    }
}
