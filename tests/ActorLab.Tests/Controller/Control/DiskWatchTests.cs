using ActorLab.Controller;

namespace ActorLab.Tests.Lab;

public sealed class DiskWatchTests
{
    /// <param name="views">Each node that answers, with the voters that it knows of.</param>
    /// <param name="isRemoved">Whether n2 may come back with an empty disk.</param>
    [Theory]
    [InlineData("n1:n1 n2 n3; n3:n1 n2 n3", false)]
    [InlineData("n1:n1 n3; n3:n1 n3", true)]
    [InlineData("n1:n1 n3", false)] // The removal is not on a majority yet.
    [InlineData("n1:n1 n3 n4; n3:n1 n3 n4", true)]
    [InlineData("n1:n1 n3 n4; n3:n1 n3 n4; n4:n1 n2 n3 n4", false)] // n4 missed the removal, and may stand for election.
    [InlineData("n1:n1 n3; n3:n1 n3; n4:n1 n2 n3", true)] // n4 knows that it is not a voter.
    [InlineData("n4:n1 n3", false)]
    public void A_node_is_removed_when_a_majority_of_the_voters_says_so_and_none_objects(string views, bool isRemoved)
    {
        var votersOf = views.Split("; ").Select(view => view.Split(':')).ToDictionary(view => view[0], view => view[1].Split(' '));
        Assert.Equal(isRemoved, DiskWatch.IsRemoved("n2", votersOf));
    }
}
