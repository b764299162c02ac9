using ActorLab.Algorithms.KeyValue;
using ActorLab.Algorithms.Raft;
using ActorLab.Core;

namespace ActorLab.Tests.Raft;

public sealed class ConfigurationsTests
{
    private static readonly Configurations Three = new(NodeId.Range(3), NodeId.Range(3));
    private static readonly LogCommand.Configure Two = new(NodeId.Range(2), []);
    private static readonly RaftState Shrunk = Three.Reload(new(new RaftDisk(1, null, OneServer.LogOf(1).Add(new LogEntry(1, Two)))));

    [Fact]
    public void A_configuration_is_in_force_from_its_index_on() =>
        Assert.Equal((null, Two), (Configurations.At(Shrunk, 1), Configurations.At(Shrunk, 2)));

    [Fact]
    public void Overwriting_a_configuration_restores_the_previous_one()
    {
        var append = new RaftMessage.AppendEntries(2, 1, 1, OneServer.Entries(2), 0, 0);
        Assert.Equal(NodeId.Range(3), Three.Adopt(Shrunk with { Disk = OneServer.DiskOf(2, 1, 2) }, append).Voters);
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(2, false)]
    public void A_server_may_stand_until_its_removal_commits(long commit, bool mayStand) =>
        Assert.Equal(mayStand, Configurations.MayStand(Shrunk with { CommitIndex = commit }, new NodeId("n3")));
}
