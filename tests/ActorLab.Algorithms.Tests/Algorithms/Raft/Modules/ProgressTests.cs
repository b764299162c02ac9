using ActorLab.Algorithms.Raft;
using static ActorLab.Algorithms.Raft.RaftMessage;

namespace ActorLab.Tests.Raft;

public sealed class ProgressTests
{
    private static readonly Log Log = OneServer.LogOf(1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8);
    private static readonly Progress Probing = new Progress(11, 0, 0, false, default).Send(entries: 1, round: 1);

    [Fact]
    public void A_late_success_takes_nothing_back()
    {
        var matched = Probing.Advance(Success(11, round: 1));
        Assert.Equal(new Progress(12, 11, 1, true, default), matched);
        Assert.Equal(matched, matched.Advance(Success(3, round: 0)));
    }

    [Theory]
    [InlineData(1, 12)]
    [InlineData(2, 11)]
    public void A_batch_counts_as_lost_only_when_a_later_round_is_answered(long round, long next) =>
        Assert.Equal(next, Probing.Advance(Success(0, round)).NextIndex);

    [Theory]
    [InlineData(0, 5, 5)] // the follower's log is short
    [InlineData(4, 4, 6)] // the leader has the conflicting term
    [InlineData(3, 7, 7)] // it does not
    public void A_rejection_skips_a_whole_term_and_counts_once(long conflictTerm, long conflictIndex, long next)
    {
        var rejection = new AppendEntriesReply(8, false, 10, conflictTerm, conflictIndex, 1);
        var backed = Probing.BackUp(rejection, Log);
        Assert.Equal(next, backed.NextIndex);

        var resent = backed.Send(entries: 2, round: 1);
        Assert.Equal(resent, resent.BackUp(rejection, Log));
    }

    [Theory]
    [InlineData(1, 11)]
    [InlineData(2, 0)]
    public void Only_a_fresh_rejection_of_a_matched_entry_means_a_wiped_disk(long round, long match) =>
        Assert.Equal(match, Probing.Advance(Success(11, 1)).BackUp(new AppendEntriesReply(8, false, 11, 0, 1, round), Log).MatchIndex);

    [Theory]
    [InlineData(9, 30, 2, 30, 1)] // acknowledges two chunks
    [InlineData(9, 0, 2, 0, 3)] // the follower restarted
    [InlineData(9, 0, 1, 10, 3)] // an old reply
    [InlineData(5, 30, 2, 10, 3)] // another snapshot
    public void A_snapshot_continues_where_the_follower_is(long index, int has, long round, int offset, int inFlight)
    {
        var sent = new SentSnapshot(9, 10, [20, 30, 40], 2).Acknowledge(new InstallSnapshotReply(8, index, has, false, round));
        Assert.Equal((offset, inFlight), (sent.Offset, sent.Ends.Count));
    }

    private static AppendEntriesReply Success(long index, long round) => new(8, true, index, 0, 0, round);
}
