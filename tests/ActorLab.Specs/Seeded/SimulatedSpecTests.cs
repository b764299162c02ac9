using Akka.Actor;
using static ActorLab.Specs.Framework.StaticPrograms;

namespace ActorLab.Specs.Seeded;

/// <summary>The nodes of a spec share one process in a simulation too, although the simulation has rewritten their code.</summary>
[Trait("Tier", "Weekly")]
public sealed class SimulatedSpecTests(ITestOutputHelper output)
{
    [SimulatedFact(runs: 3)]
    public async Task State_in_a_static_field_leaves_a_simulated_spec_undecided_and_a_cache_does_not()
    {
        await AskOnTwoNodes(typeof(Caches));

        var failure = await Assert.ThrowsAsync<SpecFailure>(() => AskOnTwoNodes(typeof(Balances)));

        Assert.Contains("The nodes n1, n2 have shared the static field Balances.ByName, ", failure.Message, StringComparison.Ordinal);
    }

    private async Task AskOnTwoNodes(Type actor)
    {
        await using var spec = await LabSpec.Start(output, new SpecOptions
        {
            Nodes = 2,
            FormsCluster = false,
            Actors = system => Task.FromResult(system.ActorOf(Props.Create(actor), "program")),
        });
        await spec.RunOn(spec.Names, node => node.System.ActorSelection("/user/program").Ask("ann", Patience.Usual));
    }
}
