using ActorLab.Applications;
using ActorLab.Console;
using ActorLab.Inspection;

namespace ActorLab.Tests.Playground;

/// <summary>The settings that a lesson or a link may give the bank.</summary>
public sealed class BankTuningTests
{
    private static readonly string[] Nodes = ["n1", "n2"];

    [Fact]
    public void They_become_keys_of_Akka_and_seed_nodes()
    {
        var tuning = BankTuning.Parse("seed-nodes=n2 downing-provider-class=none gossip-interval=300ms", Nodes);
        var cluster = HoconSetting.ToConfig(tuning.Settings).GetConfig("akka.cluster");
        Assert.Equal(["n2"], tuning.Seeds!);
        Assert.Equal("", cluster.GetString("downing-provider-class"));
        Assert.Equal(TimeSpan.FromMilliseconds(300), cluster.GetTimeSpan("gossip-interval"));
    }

    [Fact]
    public void A_node_can_have_a_role_and_a_lease()
    {
        var tuning = BankTuning.Parse("roles=core split-brain-resolver.active-strategy=lease-majority", Nodes);
        var config = HoconSetting.ToConfig(tuning.Settings);
        Assert.Equal(["core"], config.GetStringList("akka.cluster.roles"));
        Assert.Equal("bank.lease", config.GetString("akka.cluster.split-brain-resolver.lease-majority.lease-implementation"));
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
