using ActorLab.Algorithms.Casper;

namespace ActorLab.Specs;

/// <summary>Claim: behind a cut blocks go on but only two thirds of the stake finalize, and a double vote is slashed on every node after healing.</summary>
[Trait("Tier", "CI")]
public sealed class StakeSpec(ITestOutputHelper output)
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(60);

    [Fact(Timeout = LabSpec.Limit)]
    public async Task A_minority_makes_blocks_without_finality_and_a_cheat_is_slashed()
    {
        // n3 holds two thirds alone, so a slow machine cannot keep it from finalizing.
        var scenario = StakeScenario.Family.With(("validators", 3), ("deposit", 400), ("slot", 100));
        await using var spec = await LabSpec.Start(output, new SpecOptions { Scenario = _ => scenario });
        await Patience.AwaitAssert(() => Assert.All(spec.Nodes, node => Assert.True(On(node).Finalized.Epoch > 0)), Limit);

        await spec.Isolate(n3);
        await Patience.AwaitAssert(
            () => Assert.True(Math.Min(On(spec[n1]).Registry.Target.Epoch, On(spec[n3]).Finalized.Epoch) > On(spec[n1]).Finalized.Epoch + 5), Limit);
        var final = On(spec[n3]).Finalized;
        var result = await spec[n2].Submit(Validator.RoleName, number => new Invoke(number, new StakeCommand.VoteTwice(Surround: false)), Limit);
        Assert.Equal(Outcome.Ok, result.Outcome);

        await spec.Heal();
        await Patience.AwaitAssert(
            () => Assert.All(spec.Nodes.Select(On), state =>
            {
                Assert.True(state.Tree.Follows(final.Hash) && state.Finalized.Epoch > final.Epoch);
                Assert.Equal([100, 0, 400], spec.Names.Select(state.Registry.DepositOf));
            }),
            Limit);
    }

    private static ValidatorState On(SpecNode node) => Assert.IsType<ValidatorState>(node.Hosted.Role(Validator.RoleName)?.DurableState);
}
