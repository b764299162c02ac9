using ActorLab.Algorithms.Raft;
using ActorLab.Core;

namespace ActorLab.Tests.Raft;

public sealed class CompactionTests
{
    private static readonly Compaction Compaction = new(RaftOptions.Default with { CompactEntries = 3, KeepEntries = 2 });
    private static readonly RaftState Start = new(OneServer.DiskOf(1, [.. Enumerable.Repeat(1L, 12)]));
    private static readonly RaftState Marked = Compaction.MarkIfLong(Start with { LastApplied = 3 }, 1);

    [Fact]
    public void Only_applied_entries_count() => Assert.Null(Compaction.MarkIfLong(Start with { LastApplied = 2 }, 1).Compaction.Mark);

    [Theory]
    [InlineData(4, false, 0)]
    [InlineData(5, false, 3)]
    [InlineData(11, true, 0)]
    [InlineData(12, true, 3)]
    public void The_log_keeps_a_tail_and_waits_a_while_for_a_live_follower(long applied, bool isLive, long compacted)
    {
        var followers = Map.Of((new NodeId("n2"), new Progress(2, 1, 0, isLive, default)));
        var leader = Marked with { LastApplied = applied, Leadership = new Leadership(followers, 1, 12) };
        Assert.Equal(compacted, Compaction.CompactIfDue(leader).Log.SnapshotIndex);
    }
}
