using ActorLab.Algorithms.Casper;
using ActorLab.Core;
using ActorLab.Simulation;
using static ActorLab.Tests.Nakamoto.HostTests;

namespace ActorLab.Tests.Casper;

/// <summary>Casper under the checker and in the simulator.</summary>
public sealed class HostTests
{
    [Theory]
    [InlineData("", 0, 8_249)]
    [InlineData("offence=1 slots=2", 1, 9_381)]
    public void Every_world_is_safe(string values, int crashes, int distinct) => Check(StakeScenario.Name, values, crashes, distinct);

    [Fact]
    public void It_survives_every_fault() => Simulate(StakeScenario.Family, new("validators=3 epoch=2 turnover=1 offence=1", FaultOptions.All, time: 9, quiet: 4));

    [Fact]
    public void The_right_one_passes_where_its_mutants_are_caught() =>
        Assert.All(StakeMutants.All.Select(mutant => mutant.Simulate).Distinct(), setting => Simulate(StakeScenario.Family, setting));

    [Fact]
    public void With_half_as_a_quorum_finality_conflicts_and_nobody_is_to_blame()
    {
        var scenario = BuiltIn.Algorithms.Mutants.Single(mutant => mutant.Family.Name == "stake:half-is-enough").Family.With();
        var run = new SimulationRun(scenario, new() { Properties = scenario.Properties.Where(one => one.Name == StakeProperties.AccountableSafety).ToSeq() });
        run.Strike(new FaultAction.Cut(Partition.Isolate(scenario.Nodes, scenario.Nodes[0])));
        run.RunFor(TimeSpan.FromSeconds(5));
        Assert.Equal(StakeProperties.AccountableSafety, run.Violation?.Property);
    }
}
