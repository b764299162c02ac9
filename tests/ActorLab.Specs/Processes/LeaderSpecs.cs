namespace ActorLab.Specs.Processes;

/// <summary>Operations go to the node that leads, without a question to all nodes, whatever commands did to it meanwhile.</summary>
[Collection(nameof(LeaderSpecs))]
[Trait("Tier", "Weekly")]
public sealed class LeaderSpecs(LeaderLab lab) : IClassFixture<LeaderLab>
{
    /// <summary>These specs count every HTTP request of the process.</summary>
    [CollectionDefinition(nameof(LeaderSpecs), DisableParallelization = true)]
    public sealed class Alone;

    /// <summary>For the palettes, for the command, and for the operation.</summary>
    private const int RequestsOfPut = 3;

    /// <summary>An election on a busy machine has to fit in.</summary>
    private const string Put = "raft put greeting hello --timeout=30s";

    [Fact]
    public async Task A_put_on_five_nodes_takes_three_requests()
    {
        await lab.LeaderOtherThan(null);
        Assert.Equal(RequestsOfPut, (await lab.Pbm(Put)).Requests);
    }

    [Fact]
    public async Task The_leader_is_killed_between_two_puts()
    {
        var leader = await lab.LeaderOtherThan(null);
        await lab.Pbm(Put);
        await lab.Pbm($"node kill {leader}");
        await lab.Pbm(Put);
        await lab.Pbm($"node start {leader}");
        await lab.Pbm(Put);
        Assert.Equal(RequestsOfPut, (await lab.Pbm(Put)).Requests);
    }

    [Fact]
    public async Task The_leader_is_cut_off_and_answers_no_more_puts()
    {
        var leader = await lab.LeaderOtherThan(null);
        await lab.Pbm(Put);
        await lab.Pbm($"partition isolate {leader}");
        await lab.LeaderOtherThan(leader);
        await lab.Pbm(Put);
        Assert.Equal(RequestsOfPut, (await lab.Pbm(Put)).Requests);
        await lab.Pbm("partition heal");
        await lab.Pbm(Put);
    }

    [Fact]
    public async Task A_leader_that_is_removed_from_the_members_gets_no_more_puts()
    {
        var leader = await lab.LeaderOtherThan(null);
        await lab.Pbm(Put);
        await lab.Pbm($"raft remove {leader}");
        await lab.Pbm(Put);
        await lab.Pbm($"raft add {leader} --timeout=60s");
        await lab.Pbm(Put);
    }
}
