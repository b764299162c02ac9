using ActorLab.Algorithms.PrimaryBackup;
using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Simulation;
using ActorLab.Workbench;

namespace ActorLab.Tests.PrimaryBackup;

public sealed class PrimaryBackupTests
{
    [Theory]
    [InlineData("", 0, 46_744)]
    [InlineData("reads=0", 1, 13_870)]
    public void Every_property_holds_in_every_world(string values, int crashes, int distinct)
    {
        var result = ModelChecker.Check(With(values) with { Faults = new FaultBudget(crashes) });
        Assert.True(result.Passed, string.Join(", ", result.Verdicts.Select(verdict => $"{verdict.Property.Name}: {verdict.Kind}")));
        Assert.Equal(distinct, result.Distinct);
    }

    /// <summary>Without operations, more views fit into a search. It could find a split brain, but no answer makes it a verdict.</summary>
    [Fact]
    public void Three_views_without_clients_break_nothing()
    {
        var result = ModelChecker.Check(With("writes=0 reads=0 views=3 beats=2"));
        Assert.Equal((true, 47_598, null), (result.Complete, result.Distinct, result.Counterexample));
        Assert.Equal(VerdictKind.NotJudged, result["No Split Brain"].Kind);
    }

    [Theory]
    [InlineData("arbiter=0", "No Split Brain", false)]
    [InlineData("arbiter=0", "One Copy", false)]
    [InlineData("arbiter=0 views=1", "One Copy", true)]
    public void Without_an_arbiter_a_failover_can_split_the_brain(string values, string property, bool holds)
    {
        var result = ModelChecker.Check(With(values), new CheckOptions { Properties = [property] });
        var verdict = Assert.Single(result.Verdicts, one => one.Property.Name == property);
        Assert.Equal(holds ? VerdictKind.Holds : VerdictKind.Violated, verdict.Kind);
    }

    [Fact]
    public void It_survives_every_fault() => Survives(new("", FaultOptions.All, time: 15, quiet: 4));

    [Fact]
    public void It_passes_where_the_simulator_catches_its_mutants() =>
        Assert.All(PairMutants.All.Select(mutant => mutant.Simulate).Distinct(), Survives);

    private static Scenario With(string values) => PairScenario.Family.With(ScenarioArguments.Read(values));

    private static void Survives(SimulatorSetting setting)
    {
        var (scenario, options) = MutantMatrix.RunsOf(PairScenario.Family, setting);
        Simulator.RunMany(scenario, options, Seeds.Of(5)).RequireHolds(Seeds.Reproduce(nameof(PrimaryBackupTests)));
    }
}
