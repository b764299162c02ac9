using ActorLab.Lab;

namespace ActorLab.Tests.Lab;

public sealed class SuggestionTests
{
    [Theory]
    [InlineData("raft", 3, "sqlite", "", "raft put greeting hello, raft status, node kill n1, partition isolate n2")]
    [InlineData("raft", 5, "sqlite", "n1", "raft put greeting hello, raft status, node kill n2, partition isolate n3")]
    [InlineData("raft", 2, "sqlite", "", "raft put greeting hello, raft status, partition isolate n2, partition heal")]
    [InlineData("raft", 1, "sqlite", "", "raft put greeting hello, raft status, node restart n1")]
    [InlineData("raft", 1, "memory", "", "raft put greeting hello, raft status, node list")]
    [InlineData("commit", 1, "sqlite", "", "commit status, node restart n1")]
    [InlineData("tx", 3, "sqlite", "", "tx bank, tx status, node kill n1, node start n1")]
    [InlineData("tx", 2, "sqlite", "", "tx bank, tx status, node restart n2")]
    public void What_a_lab_suggests_fits_its_nodes_and_leaves_some_running(string scenario, int nodes, string store, string without, string expected)
    {
        var options = new UpOptions { Shape = new LabShape(nodes, store), Data = "", Run = [scenario], Without = without == "" ? [] : [without] };
        Assert.Equal(expected, string.Join(", ", Suggestions.For(options, hasResolver: scenario == "tx")));
    }
}
