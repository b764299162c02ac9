using ActorLab.Algorithms.Nakamoto;
using ActorLab.Cluster;

namespace ActorLab.Specs;

/// <summary>Claim: both sides of a cut confirm payments, and after it heals the side with less work loses the one that conflicts.</summary>
[Trait("Tier", "CI")]
public sealed class ChainSpec(ITestOutputHelper output)
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(60);

    [Fact(Timeout = LabSpec.Limit)]
    public async Task Healing_a_cut_reorganises_the_lighter_side()
    {
        await using var spec = await LabSpec.Start(
            output, new SpecOptions { Scenario = nodes => new ChainScenario(nodes, ChainScenario.Easy) { IsAuto = false }.Build(), Store = StoreKind.Sqlite });
        await spec.Isolate(n1);
        await Ask(spec[n1], new ChainCommand.Pay("carol", "bob", 5), new ChainCommand.Pay("alice", "bob", 60), new ChainCommand.Mine());
        await Ask(spec[n2], new ChainCommand.Pay("alice", "carol", 70), new ChainCommand.Mine(), new ChainCommand.Mine());

        await spec.Crash(n1);
        await spec.Restart(n1);
        await Patience.AwaitAssert(() => Assert.Equal(165, On(spec[n1]).Chain.BalanceOf("bob")), Limit);

        await spec.Heal();
        await Patience.AwaitAssert(() => Assert.Equal(60, Assert.Single(Assert.Single(On(spec[n1]).Reorganisations).Gone).Amount), Limit);
        await Ask(spec[n1], new ChainCommand.Mine());
        await Patience.AwaitAssert(() => Assert.All(spec.Nodes, node => Assert.Equal([30, 105, 165], ChainRules.Users.Select(On(node).Chain.BalanceOf))), Limit);
    }

    private static MinerState On(SpecNode node) => Assert.IsType<MinerState>(node.Hosted.Role(Miner.RoleName)?.DurableState);

    private static async Task Ask(SpecNode node, params ChainCommand[] commands)
    {
        foreach (var command in commands)
        {
            var result = await node.Submit(Miner.RoleName, number => new Invoke(number, command), Limit);
            Assert.True(result.Outcome == Outcome.Ok, result.Reason);
        }
    }
}
