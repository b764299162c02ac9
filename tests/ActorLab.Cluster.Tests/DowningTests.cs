namespace ActorLab.Cluster.Tests;

public sealed class DowningTests
{
    [Theory]
    [InlineData(3, "n2 n3", "", "it lost contact with n2, n3, and its side had only 1 of 3 members")]
    [InlineData(3, "n2", "n2", "it lost contact with n2 while other members reached both, and both ends of such a link end")]
    [InlineData(4, "n3 n4", "n2", "it lost contact with n3, n4, half of the 4 members, and the half with the lowest address stays")]
    [InlineData(3, "n2 n3", "n2 n3", "it lost contact with n2, n3, and no side was safe to keep, so all members end")]
    [InlineData(3, "", "", "the other members could not reach it for too long, and went on without it")]
    public void The_decision_is_told_in_plain_words(int members, string lost, string downed, string expected) =>
        Assert.Equal(Downing.ByResolver + expected, new Downing(hasResolver: true).Explain(members, Names(lost), Names(downed)));

    [Fact]
    public void A_lab_without_the_resolver_does_not_blame_it() =>
        Assert.StartsWith(Downing.ByMember, new Downing(hasResolver: false).Explain(3, ["n2"], []), StringComparison.Ordinal);

    private static Set<string> Names(string text) => text.Split(' ', StringSplitOptions.RemoveEmptyEntries).ToSet();
}
