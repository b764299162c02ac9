using ActorLab.Agent;
using ActorLab.Core;
using ActorLab.Inspection;

namespace ActorLab.Tests.Applications;

/// <summary>Frames from made-up snapshots, for the states that a real cluster reaches slowly or by chance.</summary>
public sealed class ClusterWatchTests
{
    private const long Second = 1_000_000;
    private const string Tickets = "/user/tickets";

    private readonly ClusterWatch _watch = new() { ClockOffset = _ => 0 };

    [Fact]
    public void A_restarted_node_waits_for_another_that_is_unreachable()
    {
        var first = Node(1, Member(1), Member(2) with { IsReachable = false }, Member(3) with { Status = "Down" });
        first = first with { Gossip = first.Gossip with { HasConverged = false, Blockers = [new("n2", IsUnreachable: true)] } };

        var sentences = Next(0, first, Node(3) with { Uid = 33 }).Explanation;

        Assert.Matches("^n3 cannot join until n2, which is unreachable, returns or is downed", sentences[0].Text);
        Assert.Matches("no downing provider", sentences[1].Text);
    }

    [Fact]
    public void A_restarted_seed_that_joins_itself_is_another_cluster() => Assert.Matches(
        "^There are 2 separate clusters",
        Next(0, Node(1, Member(1) with { Uid = 11 }) with { Uid = 11 }, Node(2, Member(1), Member(2))).Explanation[0].Text);

    [Fact]
    public void Only_the_first_seed_forms_a_cluster() => Assert.Matches(
        "keeps asking n1. Only the first seed node, n1,",
        Next(0, Node(2) with { Joining = new(["n1", "n2"], IsAskingSeeds: true) }).Explanation[0].Text);

    [Fact]
    public void A_region_without_a_member_of_its_role_says_so() => Assert.Matches(
        "2 messages buffered. No member with the role back",
        Next(0, Node(1, Member(1)) with { Regions = [new("carts", true, 0, 0, []) { Role = "back", Buffered = 2 }] }).Explanation[0].Text);

    [Fact]
    public void A_cluster_whose_members_agree_is_not_calm_while_messages_are_buffered()
    {
        var region = new RegionView("carts", false, 0, 0, []) { Coordinator = "n1", Buffered = 2 };
        var coordinator = new CoordinatorView("carts", [], [new("n1", 0, HasEnded: false)]) { NeededRegions = 3 };

        var node = Home(1, 0) with { Regions = [region], Coordinators = [coordinator], Proxies = [new(Tickets, 5)] };
        var sentences = Next(0, node).Explanation;

        Assert.Matches("not found it buffer 5 .* carts buffer 2 .* until 3 regions", string.Join(' ', sentences.Select(said => said.Text)));
    }

    [Fact]
    public void An_old_snapshot_is_no_evidence_of_calm()
    {
        Assert.Equal(AkkaTopic.Calm, Next(0, Node(1, Member(1))).Explanation[0].Topic);
        var later = _watch.Next(5 * Second, [new NodeFrame("n1", NodeState.Running)], [], FaultPlan.None);
        Assert.True(later.Nodes[0].IsStale);
        Assert.DoesNotContain(later.Explanation, sentence => sentence.Topic == AkkaTopic.Calm);
    }

    [Fact]
    public void A_singleton_runs_twice_only_if_both_were_seen_after_the_second_started()
    {
        Assert.Equal(SingletonPhase.Running, Next(Second, Home(1, 0), Started(Home(2, Second))).Singletons[0].Phase);
        Assert.Equal(SingletonPhase.Duplicated, Next(2 * Second, Home(1, 2 * Second), Home(2, 2 * Second)).Singletons[0].Phase);
    }

    [Fact]
    public void Each_cluster_role_has_its_own_singleton()
    {
        NodeSnapshot HomeOf(int number, string role) =>
            Home(number, 0) with { Singletons = [new(Tickets, "Oldest", true) { Role = role }] };

        var frame = Next(0, HomeOf(1, "east"), HomeOf(2, "west"));

        Assert.Equal(["east n1", "west n2"], frame.Singletons.Select(singleton => $"{singleton.Role} {singleton.Homes.Single()}"));
        Assert.Equal(AkkaTopic.Calm, frame.Explanation[0].Topic);
    }

    [Theory]
    [InlineData(NodeState.Silent, "No answer came in time from n1, although each is running.")]
    [InlineData(NodeState.Down, "No node is running.")]
    internal void Nodes_that_only_missed_the_time_limit_are_told_from_ended_ones(NodeState life, string words)
    {
        var frame = _watch.Next(0, [new NodeFrame("n1", life)], [], FaultPlan.None);
        var failure = Assert.Throws<ActorLab.Console.CommandFailed>(() => ClusterCommands.Answering(frame));
        Assert.StartsWith(words, failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_singleton_that_has_stopped_itself_is_not_started_again() => Assert.Matches(
        "Its actor has stopped on n1",
        Next(0, Node(1, Member(1)) with { Singletons = [new(Tickets, "Oldest", Runs: false)] }).Explanation[0].Text);

    [Fact]
    public void The_time_without_a_singleton_starts_when_its_process_is_gone()
    {
        var younger = Home(2, 0) with { Singletons = [new(Tickets, "Younger", Runs: false)] };
        Next(0, Home(1, 0), younger);
        Assert.Equal(Second, Next(Second, younger).Singletons[0].MissingSince);
        Assert.Equal(44_000, Next(45 * Second, Started(Home(2, 45 * Second))).Singletons[0].LastGapMillis);
    }

    [Theory]
    [InlineData("Akka", "Actor.Settings")]
    [InlineData("Akka.Unused", "Gone")]
    public void A_member_that_Akka_lacks_reads_as_nothing(string assembly, string type) =>
        Assert.Null(new AkkaMember(AkkaUse.Inspector, assembly, type, "_gone", "Int32").Peek(new object()));

    private static GossipMember Member(int number) => new($"n{number}", $"akka.tcp://s@n{number}:1", number, "Up", true, [], "1", number);

    private static NodeSnapshot Node(int number, params GossipMember[] members) =>
        new($"n{number}", number, 0, new("none", 1_000, 8, 0, []), new(members) { Leader = "n1", HasConverged = true });

    private static NodeSnapshot Home(int number, long at) =>
        Node(number, Member(1), Member(2)) with { At = at, Singletons = [new(Tickets, "Oldest", Runs: true)] };

    private static NodeSnapshot Started(NodeSnapshot home) =>
        home with { News = new(1, [new(1, home.At, NodeEvent.Singleton, Tickets, "started")], []) };

    private AkkaFrame Next(long now, params NodeSnapshot[] running) =>
        _watch.Next(now, [.. running.Select(node => new NodeFrame(node.Node, NodeState.Running))], running, FaultPlan.None);
}
