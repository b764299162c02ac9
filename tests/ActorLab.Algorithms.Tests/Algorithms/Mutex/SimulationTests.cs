using ActorLab.Algorithms.Mutex;
using ActorLab.Core;
using ActorLab.Simulation;
using ActorLab.Workbench;
using Xunit.Abstractions;

namespace ActorLab.Tests.Mutex;

/// <summary>Users increment from all nodes; in the end nobody waits.</summary>
public sealed class SimulationTests(ITestOutputHelper output)
{
    [Fact]
    public void The_right_one_passes_where_its_mutants_are_caught() => Run(MutexScenario.Family, "", FaultOptions.None, runs: 50);

    /// <summary>Messages are lost, doubled and late, links are cut and nodes crash: reliable links and disks make up for all of it.</summary>
    [Fact]
    [Trait("Tier", "CI")]
    public void Every_fault_there_is_leaves_all_claims_standing() => Run(MutexScenario.Family, "nodes=4 lossy=1", FaultOptions.All, runs: 50);

    [Fact]
    [Trait("Tier", "Weekly")]
    public void Lamport_survives_every_fault() => Run(LamportScenario.Family, "lossy=1", FaultOptions.All, runs: 100);

    [Fact]
    [Trait("Tier", "Weekly")]
    public void Maekawa_survives_every_fault_on_seven_nodes() => Run(MaekawaScenario.Family, "lossy=1", FaultOptions.All, runs: 100);

    private void Run(ScenarioFamily family, string values, FaultOptions faults, int runs)
    {
        var (scenario, options) = MutantMatrix.RunsOf(family, new SimulatorSetting(values, faults, time: 8, quiet: 4));
        var summary = Simulator.RunMany(scenario, options, Seeds.Of(runs));
        output.WriteLine(summary.RequireHolds(Seeds.Reproduce(nameof(SimulationTests))));
    }
}
