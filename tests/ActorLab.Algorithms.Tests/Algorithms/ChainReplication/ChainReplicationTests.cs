using ActorLab.Algorithms.ChainReplication;
using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Simulation;
using ActorLab.Workbench;

namespace ActorLab.Tests.ChainReplication;

public sealed class ChainReplicationTests
{
    [Theory]
    [InlineData("", 0, 163_683)]
    [InlineData("servers=2", 1, 61_681)]
    [InlineData("servers=2 epochs=3", 0, 82_319)]
    [Trait("Tier", "Weekly")]
    public void Every_property_holds_in_every_world(string values, int crashes, int distinct)
    {
        var result = ModelChecker.Check(With(values) with { Faults = new FaultBudget(crashes) });
        Assert.True(result.Passed, string.Join(", ", result.Verdicts.Select(verdict => $"{verdict.Property.Name}: {verdict.Kind}")));
        Assert.Equal(distinct, result.Distinct);
    }

    [Theory]
    [InlineData("confirm=0 epochs=1 reads=2", "One Copy", true)]
    [InlineData("confirm=0 servers=2", "One Copy", false)]
    public void The_papers_reads_are_safe_until_a_running_tail_is_removed(string values, string property, bool holds)
    {
        var result = ModelChecker.Check(With(values), new CheckOptions { Properties = [property] });
        var verdict = Assert.Single(result.Verdicts, one => one.Property.Name == property);
        Assert.Equal(holds ? VerdictKind.Holds : VerdictKind.Violated, verdict.Kind);
    }

    [Fact]
    public void It_survives_every_fault() => Survives(new("servers=4", FaultOptions.All, time: 15, quiet: 4));

    [Fact]
    public void It_passes_where_the_simulator_catches_its_mutants() =>
        Assert.All(ReplicationMutants.All.Select(mutant => mutant.Simulate).Distinct(), Survives);

    [Fact]
    public void One_node_is_refused_in_a_sentence() => Assert.Contains(
        "needs at least 2 nodes",
        Assert.Throws<FormatException>(() => ReplicationScenario.Of([new NodeId("n1")], true, setup => new ChainServer(setup))).Message,
        StringComparison.Ordinal);

    private static Scenario With(string values) => ReplicationScenario.Family.With(ScenarioArguments.Read(values));

    private static void Survives(SimulatorSetting setting)
    {
        var (scenario, options) = MutantMatrix.RunsOf(ReplicationScenario.Family, setting);
        Simulator.RunMany(scenario, options, Seeds.Of(5)).RequireHolds(Seeds.Reproduce(nameof(ChainReplicationTests)));
    }
}
