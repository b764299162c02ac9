using ActorLab.Algorithms.Consensus;
using ActorLab.Core;

namespace ActorLab.Tests.Consensus;

public sealed class ReadQueueTests
{
    private static readonly ReadQueue Queue = default(ReadQueue)
        .Add(Address.Outside, 1, null, currentRound: 3, readIndex: 10)
        .Add(Address.Outside, 2, null, currentRound: 3, readIndex: 11)
        .Add(Address.Outside, 3, null, currentRound: 4, readIndex: 11);

    [Theory]
    [InlineData(3, 11, 0)]
    [InlineData(4, 9, 0)]
    [InlineData(4, 10, 1)]
    [InlineData(4, 11, 2)]
    [InlineData(5, 11, 3)]
    public void A_read_needs_a_later_round_and_its_index(long confirmed, long applied, int ready) =>
        Assert.Equal(ready, Queue.Ready(confirmed, applied).Length);

    [Fact]
    public void Rounds_are_needed_only_while_a_read_waits_for_one() =>
        Assert.Equal((true, false, false), (Queue.NeedsRoundAfter(4), Queue.NeedsRoundAfter(5), Queue.Skip(3).NeedsRoundAfter(0)));
}
