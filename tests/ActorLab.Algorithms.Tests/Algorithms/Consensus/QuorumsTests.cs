using ActorLab.Algorithms.Consensus;
using ActorLab.Core;

namespace ActorLab.Tests.Consensus;

public sealed class QuorumsTests
{
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    public void Majorities_overlap_across_one_added_server_but_not_always_across_two(int size)
    {
        Assert.True(AlwaysOverlap(size, size));
        Assert.True(AlwaysOverlap(size, size + 1));
        Assert.Equal(size % 2 == 0, AlwaysOverlap(size, size + 2)); // an even group has a vote to spare
    }

    [Fact]
    public void Only_voters_count() => Assert.False(Quorums.IsMajority([new("n1"), new("n4"), new("n5")], NodeId.Range(3)));

    [Theory]
    [InlineData(new long[] { 7 }, 1, 7)]
    [InlineData(new long[] { 9, 2, 5 }, 2, 5)]
    [InlineData(new long[] { 9, 9, 1, 2 }, 3, 2)]
    [InlineData(new long[] { 9 }, 2, 0)]
    public void A_quorum_has_reached_what_its_slowest_member_has(long[] positions, int quorum, long reached) =>
        Assert.Equal(reached, Quorums.Reached(positions, quorum));

    private static bool AlwaysOverlap(int one, int other) =>
        Majorities(one).All(first => Majorities(other).All(second => !first.Intersect(second).IsEmpty));

    private static IEnumerable<Set<NodeId>> Majorities(int size) => Enumerable.Range(0, 1 << size)
        .Select(bits => NodeId.Range(size).Where((_, i) => (bits & (1 << i)) != 0).ToSet())
        .Where(nodes => Quorums.IsMajority(nodes, NodeId.Range(size)));
}
