using ActorLab.Algorithms.Tickets;
using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Simulation;
using ActorLab.Workbench;
using Xunit.Abstractions;

namespace ActorLab.Tests.Tickets;

public sealed class TicketsTests(ITestOutputHelper output)
{
    [Theory]
    [InlineData("nodes=2", 0, 428_139)]
    [InlineData("nodes=1", 1, 37_838)]
    [Trait("Tier", "Weekly")]
    public void Every_reachable_world_is_right(string values, int crashes, int distinct)
    {
        var result = ModelChecker.Check(TicketsScenario.Family.With(ScenarioArguments.Read(values)) with { Faults = new FaultBudget(crashes) });
        Assert.True(result.Passed, string.Join(", ", result.Verdicts.Select(verdict => $"{verdict.Property.Name}: {verdict.Kind}")));
        Assert.Equal(distinct, result.Distinct);
    }

    [Fact]
    public void A_single_ticket_breaks_nothing_in_two_moves_and_tests_no_comparison()
    {
        var result = ModelChecker.Check(TicketsScenario.Family.With(("takes", 1), ("moves", 2)));
        var open = result.Verdicts.Where(verdict => verdict.Kind != VerdictKind.Holds).Select(verdict => (verdict.Property.Name, verdict.Kind));
        Assert.Equal([(TicketsProperties.NoTicketTwice, VerdictKind.NotJudged), (TicketsProperties.NoStaleAnswer, VerdictKind.NotJudged)], open);
        Assert.Equal(55_125, result.Distinct);
    }

    [Fact]
    public void Dispensers_that_keep_moving_survive_every_fault() => Run(new("nodes=4 moves=1", FaultOptions.All, time: 16, quiet: 10));

    [Fact]
    [Trait("Tier", "Weekly")]
    public void The_right_one_passes_where_its_mutants_are_caught() =>
        Assert.All(TicketsMutants.All.Select(mutant => mutant.Simulate).Distinct(), Run);

    private void Run(SimulatorSetting setting)
    {
        var (scenario, options) = MutantMatrix.RunsOf(TicketsScenario.Family, setting);
        string[] excused = setting.Faults.PartitionEvery == TimeSpan.Zero ? ["Two Copies Run"] : [];
        output.WriteLine(Simulator.RunMany(scenario, options, Seeds.Of(20)).RequireHolds(Seeds.Reproduce(nameof(TicketsTests)), excused));
    }
}
