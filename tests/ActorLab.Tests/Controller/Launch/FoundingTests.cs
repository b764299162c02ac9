using ActorLab.Controller;
using ActorLab.Core;

namespace ActorLab.Tests.Lab;

/// <summary>Claim: running nodes get a cluster whenever none can exist, and never a second one.</summary>
public sealed class FoundingTests
{
    private static readonly string[] All = ["n1", "n2", "n3"];

    [Fact]
    public void Nodes_that_outlive_the_last_member_found_a_cluster()
    {
        Assert.Null(Next(null, Outside("n1"), Outside("n2"), Running("n3", Membership.Member)));
        Assert.Equal(new Remedy.Found("n1"), Next(null, Outside("n1"), Outside("n2")));
    }

    [Fact]
    public void A_node_that_is_cut_off_founds_none()
    {
        Assert.False(Founding.MayFound("n1", All, Isolating("n1")));
        Assert.Null(Next("n1", Outside("n1")));
        Assert.Equal(new Remedy.Found("n2"), Next("n1", Outside("n1"), Outside("n2"), Outside("n3")));
    }

    [Fact]
    public void No_cluster_is_founded_beside_a_process_that_may_be_in_one()
    {
        foreach (var (membership, life, cut, mayEnd) in
            from membership in Enum.GetValues<Membership>().Where(one => one != Membership.Outside)
            from life in (NodeLife[])[NodeLife.Running, NodeLife.Paused, NodeLife.Unreachable]
            from cut in All.Append(null)
            from mayEnd in (bool[])[false, true]
            select (membership, life, cut, mayEnd))
        {
            var remedy = Founding.Next([Outside("n1"), Outside("n2"), new("n3", life, membership)], All, Isolating(cut), mayEnd);
            Assert.True(remedy is not Remedy.Found found || (found.Node, membership) == ("n3", Membership.Founder), $"{remedy} beside {membership}");
            Assert.True(mayEnd || remedy is null or Remedy.Found, $"{remedy} without the resolver");
        }
    }

    [Fact]
    public void A_node_that_was_joining_a_dead_cluster_starts_again()
    {
        var joining = new Candidate("n1", NodeLife.Running, Membership.Joining, ["n1", "n3"]);
        Assert.Null(Next(null, joining, Running("n3", Membership.Member) with { Knows = ["n1", "n3"] }));
        Assert.Null(Next(null, joining, Running("n3", Membership.Unknown)));
        Assert.Equal(new Remedy.Restart(["n1"]), Next(null, joining, Outside("n2")));
    }

    [Fact]
    public void A_minority_that_holds_the_cluster_out_of_reach_is_ended()
    {
        var end = new Remedy.End(["n3"], ["n1", "n2"]);
        Assert.Equal(end, Next("n3", Outside("n1"), Outside("n2"), Running("n3", Membership.Member)));
        Assert.Equal(end, Next(null, Outside("n1"), Outside("n2"), new("n3", NodeLife.Paused, Membership.Unknown)));
        Assert.Null(Next("n3", Outside("n1"), Running("n3", Membership.Member)));
        Assert.Null(Next("n3", Outside("n1"), Outside("n2"), new("n3", NodeLife.Unreachable, Membership.Unknown)));
    }

    private static Remedy? Next(string? isolated, params Candidate[] living) => Founding.Next(living, All, Isolating(isolated), mayEnd: true);

    private static FaultPlan Isolating(string? node) => node is null ? FaultPlan.None : FaultPlan.None with { Cuts = Partition.Isolate(NodeId.Range(3), new NodeId(node)) };

    private static Candidate Outside(string name) => Running(name, Membership.Outside);

    private static Candidate Running(string name, Membership membership) => new(name, NodeLife.Running, membership);
}
