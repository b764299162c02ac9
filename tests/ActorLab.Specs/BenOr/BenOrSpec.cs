using ActorLab.Algorithms.BenOr;

namespace ActorLab.Specs;

/// <summary>Claim: a cut holds a decision up, and after it heals the loyal processes agree without the silent one.</summary>
public sealed class BenOrSpec(ITestOutputHelper output)
{
    private static readonly TimeSpan Long = TimeSpan.FromSeconds(60);

    [Fact(Timeout = LabSpec.Limit)]
    public async Task A_decision_waits_for_a_cut_to_heal()
    {
        await using var spec = await LabSpec.Start(output, new SpecOptions { Scenario = HostScenario.Of });
        await spec.Isolate(n2);
        var plan = new Decide([0, 1, 1], T: 1, IsByzantine: false, Map.Of((n3, "silent")));
        var result = await spec[n1].Submit(Host.Role, number => new Invoke(number, plan, TimeSpan.FromMilliseconds(400)), Long);
        Assert.Equal(Outcome.Unknown, result.Outcome);

        await spec.Heal();
        await Patience.AwaitAssert(() => Assert.Equal(DecisionOf(spec[n1]), DecisionOf(spec[n2])), Long);
    }

    private static int DecisionOf(SpecNode node) =>
        Assert.IsType<Decision>(Assert.IsType<HostState>(node.Hosted.Role(Host.Role)?.DurableState).Parts.Find(n1)?.Decision).Value;
}
