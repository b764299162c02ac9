using ActorLab.Console;
using ActorLab.Inspection;

namespace ActorLab.Specs.Applications;

/// <summary>What the inspector reads from real actor systems.</summary>
[Trait("Tier", "CI")]
public sealed class InspectorSpecs
{
    [Fact]
    public async Task A_partition_is_explained_from_the_first_missing_heartbeat_to_the_take_over()
    {
        await using var bank = new InspectedBank();
        var oldest = await bank.Add();
        await bank.Explains("n1 is the only member");
        await bank.Add();
        await bank.Add();
        await bank.Explains("all 3 members are Up");

        await bank.Isolate(oldest);
        await bank.Explains("has had no heartbeat from n1");
        var split = await bank.Explains("its resolver (keep-majority) downs the other side in");
        Assert.Contains(split.Nodes, node => node.View!.Gossip.Blockers.Contains(new("n1", IsUnreachable: true)));
        await bank.Explains("after the removal margin");
        var healed = await bank.Explains("both members are Up");

        Assert.Contains(bank.Sentences, text => text.Contains("downs its own side", StringComparison.Ordinal));
        var decision = Assert.Single(bank.Events, told => told.Label == "n1 downs itself");
        Assert.Contains("keeps the side with more members", decision.Text, StringComparison.Ordinal);
        Assert.StartsWith("SBR took decision", decision.Log!.Text, StringComparison.Ordinal);
        Assert.DoesNotContain(bank.Events, told => told.Label is "n2 Removed" or "n3 Removed");
        Assert.Contains("is quarantined", await bank.Type("remote refused"), StringComparison.Ordinal);
        Assert.InRange(FrameJson.Of(healed).Length, 0, 15_000);
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task No_state_of_a_member_that_leaves_is_missed_while_nobody_looks()
    {
        await using var bank = new InspectedBank("akka.cluster.min-nr-of-members = 2");
        await bank.Add();
        await bank.Explains("until the cluster has 2 members");
        var second = await bank.Add();
        await bank.Explains("both members are Up");

        await second.Cluster.LeaveAsync();
        await bank.Until(_ => bank.Events.Any(told => told.Label == "n2 Removed"));

        string[] states = ["n2 Joining", "n2 Up", "n2 Leaving", "n2 Exiting", "n2 Removed"];
        var told = bank.Events.Where(told => states.Contains(told.Label)).ToList();
        Assert.Equal(states, told.Select(state => state.Label));
        Assert.All(told, state => Assert.NotNull(state.Log));
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_crashed_entity_is_restarted_and_the_lines_of_Petabridge_Cmd_show_it()
    {
        await using var bank = new InspectedBank();
        var node = await bank.Add();
        await bank.Explains("n1 is the only member");
        await node.Teller.Deposit("ann", 5);
        var path = node.View.Entity("accounts", "ann").Path!;

        await bank.Type($"actor crash akka://bank{path}#1 --node n1");
        await bank.Until(frame => frame.Entities is [{ Kind: "recovered", LastEvent: 1 }, { Kind: "restarted" }, ..]);

        Assert.Single(bank.Events, told => told.Kind == AkkaEventKind.Restart);
        Assert.Matches("(?s)restarted.*ann lives on n1.*at event 1", await bank.Type("cluster-sharding follow-entity accounts ann"));
        Assert.Equal(5, await node.Teller.BalanceOf("ann")); // only now, because a read stores an event too
        Assert.Matches("Up reachable 1.2.3 leader, oldest, coordinator", await bank.Type("cluster show"));
        Assert.Matches("/user/tickets/singleton/machine", await bank.Type("actor hierarchy -d 8"));
        Assert.Matches("/user/display", await bank.Type("actor hierarchy -s akka://bank/user"));
        Assert.Matches("n1 1$", await bank.Type("cluster-sharding region-stats -r accounts"));
        await Assert.ThrowsAsync<BadInput>(() => bank.Type("actor hierarchy -x 8"));
        await Assert.ThrowsAsync<BadInput>(() => bank.Type("actor crash /user/"));
        await Assert.ThrowsAsync<CommandFailed>(() => bank.Type("actor crash /user/nobody"));
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_frame_stays_small_with_ten_thousand_entities_and_shows_their_rebalance()
    {
        await using var bank = new InspectedBank();
        var node = await bank.Add();
        await bank.Explains("n1 is the only member");
        foreach (var ids in Enumerable.Range(0, 10_000).Chunk(50))
        {
            await Task.WhenAll(ids.Select(id => node.Teller.BalanceOf($"{id}")));
        }

        Assert.Equal(10_000, node.View.Snapshot().Regions.Single().Entities);
        Assert.Same(node.View.Snapshot().Regions, node.View.Snapshot().Regions);
        Assert.InRange(FrameJson.Of(bank.Look()).Length, 0, 15_000);

        await bank.Add();
        await bank.Until(frame => frame.Events.Any(told => told.Text.EndsWith("last seen on n1.", StringComparison.Ordinal)));
        Assert.Contains(bank.Events, told => told.Label == "rebalance");
    }
}
