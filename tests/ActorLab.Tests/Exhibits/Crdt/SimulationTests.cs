using ActorLab.Cluster.Crdt;
using ActorLab.Core;
using ActorLab.Lab;
using ActorLab.Simulation;
using Xunit.Abstractions;

namespace ActorLab.Tests.Crdt;

/// <summary>Updates of every type at all replicas, from seeds.</summary>
public sealed class SimulationTests(ITestOutputHelper output)
{
    [Fact]
    public void Three_seeds_of_every_fault_converge() => Converge(3);

    [Fact]
    [Trait("Tier", "Weekly")]
    public void Three_hundred_seeds_of_every_fault_converge() => Converge(300);

    private void Converge(int seeds)
    {
        var scenario = CrdtScenario.Family.With(("updates", 0));
        var summary = Simulator.RunMany(
            scenario,
            new SimulationOptions
            {
                VirtualTime = TimeSpan.FromSeconds(4),
                Quiet = TimeSpan.FromSeconds(2),
                Faults = FaultOptions.All,
                Clients = AlgorithmIndex.Family("crdt").Load(scenario)! with { Until = TimeSpan.FromSeconds(3) },
            },
            Seeds.Of(seeds));
        output.WriteLine(summary.RequireHolds(Seeds.Reproduce($"Crdt.{nameof(SimulationTests)}")));
    }
}
