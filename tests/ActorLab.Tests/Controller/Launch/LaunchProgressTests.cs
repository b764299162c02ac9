using ActorLab.Controller;

namespace ActorLab.Tests.Lab;

public sealed class LaunchProgressTests
{
    [Theory]
    [InlineData(3, 0, 0, null, 0, "only 3 of 5 nodes answer")]
    [InlineData(5, 4, 4, null, 0, "only 4 of 5 nodes have joined the cluster")]
    [InlineData(5, 5, 2, null, 20, "only 2 of 5 nodes run all their roles")]
    [InlineData(5, 5, 5, null, 20, "no leader is elected")]
    [InlineData(5, 5, 5, "n1 of raft in term 2", 18, "only 18 of 20 links are up")]
    public void What_a_lab_waits_for_is_the_first_thing_that_is_missing(int answering, int up, int running, string? leader, int heard, string missing)
    {
        var progress = new LaunchProgress(5, answering, up, running, leader, heard);
        Assert.Equal((false, missing), (progress.Done, progress.Missing));
    }
}
