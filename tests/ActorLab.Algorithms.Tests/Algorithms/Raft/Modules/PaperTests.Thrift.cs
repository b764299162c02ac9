using ActorLab.Algorithms.Raft;
using ActorLab.Checking;
using ActorLab.Core;

namespace ActorLab.Tests.Raft;

/// <summary>What a thrifty leader spares, and whom it never makes wait for long.</summary>
public sealed class PaperTestsThrift
{
    private static readonly RaftOptions Thrifty = RaftOptions.Default with { Thrifty = true };

    [Fact]
    public void New_entries_go_to_a_majority_and_to_the_others_with_the_next_heartbeat()
    {
        var server = OneServer.LeaderWithSession(5, Thrifty).HearPut(1, "a", "1");
        Assert.Equal([1, 1, 0, 0], WithEntries(server));
        server.HearMatch(2, 3).HearMatch(3, 3).HearPut(2, "b", "2");
        Assert.Equal(3, server.State.CommitIndex);
        Assert.Equal([2, 2, 0, 0], WithEntries(server));

        server.Forget().Expire("heartbeat");
        Assert.Equal([0, 0, 1, 1], WithEntries(server));
        Assert.Equal([3L, 4L], server.SentTo<RaftMessage.AppendEntries>(5)[^1] is var sent ? [sent.PrevLogIndex + 1, sent.PrevLogIndex + sent.Entries.Count] : []);
    }

    [Fact]
    public void Who_falls_silent_gives_its_place_to_one_that_waited()
    {
        var server = OneServer.LeaderWithSession(3, Thrifty).HearPut(1, "a", "1");
        Assert.Equal([1, 0], WithEntries(server)); // n2 has died
        server.Expire("heartbeat").HearMatch(3, 3).Forget().HearPut(2, "b", "2");
        Assert.Equal(3, server.State.CommitIndex);
        Assert.Equal([0, 1], WithEntries(server));
    }

    /// <summary>It was away for three entries, of which a message holds one.</summary>
    [Fact]
    public void A_follower_that_is_behind_gets_one_batch_after_the_other()
    {
        var server = OneServer.LeaderWithSession(3, Thrifty with { MaxBatchBytes = 1 });
        for (var number = 1; number <= 3; number++)
        {
            server.HearPut(number, "a", "1", number).HearMatch(2, 2 + number);
        }

        server.Forget().Expire("heartbeat").HearMatch(3, 3).HearMatch(3, 4);
        Assert.Equal([0, 3], WithEntries(server));
        server.HearPut(4, "a", "1", 4).HearMatch(3, 5);
        Assert.Equal([1, 3], WithEntries(server));
    }

    [Fact]
    public void A_round_for_a_read_brings_everybody_what_the_read_may_speak_of()
    {
        var server = OneServer.LeaderWithSession(3, Thrifty).HearPut(1, "a", "1").HearMatch(2, 3).Forget();
        server.Hear(3, new RaftMessage.ReadIndex(server.State.CurrentTerm, 1));
        Assert.Equal([0, 1], WithEntries(server));
        Assert.Equal(3, server.SentTo<RaftMessage.AppendEntries>(3)[^1].LeaderCommit);
    }

    [Fact]
    public void Nobody_waits_while_the_leader_makes_way()
    {
        var server = OneServer.LeaderWithSession(3, Thrifty).HearPut(1, "a", "1").HearMatch(2, 3);
        Assert.Equal([1, 0], WithEntries(server));
        server.Hear(Address.Outside, new Invoke(9, new RaftChange.Transfer(new NodeId("n3"))));
        Assert.Equal([1, 1], WithEntries(server));
        Assert.Single(server.HearMatch(3, 3).SentTo<RaftMessage.TimeoutNow>(3));
    }

    [Fact]
    public void A_leader_that_compacts_its_log_spares_nobody_the_entries()
    {
        var server = OneServer.LeaderWithSession(3, Thrifty).HearPut(1, "a", "1").HearMatch(2, 3);
        server.Hear(Address.Outside, new Invoke(9, new RaftChange.TakeSnapshot()));
        Assert.Equal(3, server.State.Log.SnapshotIndex);
        Assert.Equal([1, 1], WithEntries(server));
        Assert.Empty(server.HearMatch(3, 3).SentTo<RaftMessage.InstallSnapshot>(3));
    }

    /// <summary>Three servers, of which only n1 stands for election; one command, and a round of heartbeats.</summary>
    [Fact]
    [Trait("Tier", "Weekly")]
    public void All_promises_hold_in_every_world_of_a_thrifty_leader()
    {
        var scenario = RaftScenario.Family.With(("servers", 3), ("clients", 0), ("prevote", 0), ("operations", 1), ("lossy", 0), ("thrifty", 1));
        var result = ModelChecker.Check(scenario with
        {
            Network = scenario.Network with { OneCopy = true, NoOpDeliversStay = true },
            Constraint = world => world.All<RaftState>().All(server =>
                server.State.CurrentTerm <= 1 && (server.State.Leadership?.Round ?? 0) <= 1
                && (server.Address.Node.Name == "n1" || server.State.Role == ServerRole.Follower)),
            Properties = scenario.Properties.Add(new Property.Sometimes(
                "a majority only", "An entry is committed that a follower was never sent.",
                world => world.All<RaftState>().Any(server =>
                    server.State.Leadership?.Followers.Values.Any(progress => progress.NextIndex <= server.State.CommitIndex) == true))),
        }, new CheckOptions { MaxStates = 3_000_000 });
        Assert.Equal((959_318, 6_151_919, true), (result.Distinct, result.Generated, result.Complete));
        Invariants.HoldExceptUntested(result, "Leader Completeness", "Snapshots Agree");
        Assert.Equal(VerdictKind.Reached, result["a majority only"].Kind);
    }

    /// <summary>How many messages with entries went to n2, n3 and so on.</summary>
    private static int[] WithEntries(OneServer server) =>
        [.. Enumerable.Range(2, server.State.Configuration.Voters.Count - 1)
            .Select(node => server.SentTo<RaftMessage.AppendEntries>(node).Count(append => !append.Entries.IsEmpty))];
}
