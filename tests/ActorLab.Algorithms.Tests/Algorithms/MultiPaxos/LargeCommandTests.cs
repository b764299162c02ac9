using ActorLab.Algorithms.KeyValue;
using ActorLab.Algorithms.MultiPaxos;
using ActorLab.Core;

namespace ActorLab.Tests.MultiPaxos;

public sealed class LargeCommandTests
{
    private static readonly TimeSpan Usual = MultiPaxosOptions.Default.LeaderTimeoutLatest;

    [Theory]
    [InlineData(1, 1)]
    [InlineData(1 << 20, 9)]
    public void A_leader_waits_longer_for_ballots_that_move_large_commands(int bytes, int timeouts)
    {
        var put = new LogCommand.Operation(Address.Parse("n1/client"), 1, 1, 1, new KvCommand.Put("k", new string('v', bytes)));
        var vote = new Vote(1, Three.B(0, 2), put);
        var late = new MultiPaxosMessage.Promise(Three.B(1, 1), [vote], false);

        var retrying = Three.Leader().Expire("silence").Expire("silence").Hear("n2/acceptor", late);

        Assert.Equal(Usual * timeouts, LastWait(retrying.Effects, "silence"));
        Assert.Equal(Usual * timeouts, LastWait(Three.Leading(vote).Effects, "quorum"));
    }

    private static TimeSpan LastWait(List<Effect> effects, string name) =>
        effects.OfType<Effect.StartTimer>().Last(start => start.Timer.Name == name).Timer.Latest;
}
