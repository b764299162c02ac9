using ActorLab.Controller;

namespace ActorLab.Tests.Lab;

public sealed class KnownLeadersTests
{
    private static readonly LabMark Quiet = new(Faults: 0, Scenarios: 1, [(1, NodeLife.Running), (1, NodeLife.Running)]);

    private readonly KnownLeaders _leaders = new();

    public static TheoryData<string, object> Changes => new()
    {
        { "a cut", Quiet with { Faults = 1 } },
        { "a scenario that stopped", Quiet with { Scenarios = 2 } },
        { "a node that is paused", Quiet with { Nodes = [(1, NodeLife.Running), (1, NodeLife.Paused)] } },
        { "a node that was started again", Quiet with { Nodes = [(2, NodeLife.Running), (1, NodeLife.Running)] } },
    };

    [Fact]
    public void A_leader_is_known_by_scenario_until_it_is_forgotten()
    {
        _leaders.Learn("raft", "n2", Quiet);
        Assert.Equal("n2", _leaders.Find("raft", Quiet with { Nodes = [(1, NodeLife.Running), (1, NodeLife.Running)] }));
        Assert.Null(_leaders.Find("multi-paxos", Quiet));
        _leaders.Forget("raft");
        Assert.Null(_leaders.Find("raft", Quiet));
    }

    [Theory]
    [MemberData(nameof(Changes))]
    public void A_change_of_the_lab_makes_it_unknown(string what, object changed)
    {
        _leaders.Learn("raft", "n2", Quiet);
        Assert.True(_leaders.Find("raft", (LabMark)changed) is null, what);
    }
}
