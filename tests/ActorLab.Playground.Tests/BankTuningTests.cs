using ActorLab.BankCommands;
using ActorLab.BrowserBank;
using ActorLab.BrowserCluster;
using ActorLab.Console;
using ActorLab.Inspection;

namespace ActorLab.Tests.Playground;

/// <summary>The settings that a lesson or a link may give the bank.</summary>
public sealed class BankTuningTests
{
    private static readonly string[] Nodes = ["n1", "n2"];

    [Fact]
    public void They_win_over_the_settings_of_the_bank()
    {
        var tuning = BankTuning.Parse("seed-nodes=n2 downing-provider-class=none gossip-interval=300ms", Nodes);
        var cluster = new BranchSettings(new NodeSettings(null, new BranchRules())).For("n1", Nodes, tuning).GetConfig("akka.cluster");
        Assert.Equal(["akka.tcp://bank@n2:2552"], cluster.GetStringList("seed-nodes"));
        Assert.Equal("", cluster.GetString("downing-provider-class"));
        Assert.Equal(TimeSpan.FromMilliseconds(300), cluster.GetTimeSpan("gossip-interval"));
    }

    [Fact]
    public void A_node_can_have_a_role_and_a_lease()
    {
        var tuning = BankTuning.Parse("roles=core split-brain-resolver.active-strategy=lease-majority", Nodes);
        var config = new BranchSettings(new NodeSettings(null, new BranchRules())).For("n1", Nodes, tuning);
        Assert.Equal(["core"], config.GetStringList("akka.cluster.roles"));
        Assert.Contains(nameof(SharedLease), config.GetString("bank.lease.lease-class"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("downing-provider-class=My.Provider", "then none")]
    [InlineData("sharding.journal-plugin-id=mine", "setting")]
    [InlineData("seed-nodes=akka.tcp://bank@n1:2551", "nodes such as")]
    [InlineData("seed-nodes=n3", "n3")]
    [InlineData("gossip-interval=1s\nakka.loglevel=OFF", "a time")]
    [InlineData("gossip-interval", "a time")]
    [InlineData("roles=a],b", "a role")]
    [InlineData("split-brain-resolver.active-strategy=static-quorum", "quorum-size")]
    public void Anything_but_a_listed_key_with_a_usable_value_is_refused(string text, string reason) =>
        Assert.Contains(reason, Assert.Throws<BadInput>(() => BankTuning.Parse(text, Nodes)).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData("akka.cluster")]
    [InlineData("akka.cluster.gosip-interval")]
    [InlineData("akka.cluster.gossip-interval.more")]
    public void Only_a_key_has_a_default(string path) => Assert.Throws<BadInput>(() => AkkaKeys.DefaultOf(path));
}
