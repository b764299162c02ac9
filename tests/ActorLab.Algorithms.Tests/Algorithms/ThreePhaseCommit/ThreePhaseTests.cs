using ActorLab.Algorithms.ThreePhase;
using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Simulation;
using ActorLab.Workbench;

namespace ActorLab.Tests.ThreePhase;

public sealed class ThreePhaseTests
{
    [Theory]
    [InlineData("", 10_885)]
    [InlineData("sites=2 crashes=3", 2_505)]
    [InlineData("sites=2 transfers=2", 6_406)]
    public void Crashes_break_nothing_and_block_nobody(string values, int distinct)
    {
        var result = ModelChecker.Check(ThreePhaseScenario.Family.With(ScenarioArguments.Read(values)));
        Assert.True(result.Passed, string.Join(", ", result.Verdicts.Select(verdict => $"{verdict.Property.Name}: {verdict.Kind}")));
        Assert.Equal(distinct, result.Distinct);
    }

    [Fact]
    public void The_shortest_split_decision_is_a_partition_after_the_votes()
    {
        var result = ModelChecker.Check(ThreePhaseScenario.Family.With(("sites", 2), ("crashes", 0), ("drops", 9)));
        var steps = result[ThreePhaseProperties.Agreement].Story!.Steps.Select(step => step.Kind).ToList();
        Assert.Equal(9, steps.Count);
        Assert.Equal(3, steps.IndexOf(StepKind.Drop));
        Assert.DoesNotContain(StepKind.Deliver, steps.Skip(3));
    }

    [Fact]
    [Trait("Tier", "CI")]
    public void Concurrent_transfers_survive_frequent_crashes()
    {
        var (scenario, options) = MutantMatrix.RunsOf(ThreePhaseScenario.Family, new SimulatorSetting("sites=4", ThreePhaseMutants.Crashes, time: 8, quiet: 3));
        Simulator.RunMany(scenario, options, Seeds.Of(20)).RequireHolds(Seeds.Reproduce(nameof(ThreePhaseTests)));
    }

    [Fact]
    public void Old_commits_are_forgotten_even_if_a_site_takes_no_further_part()
    {
        var bank = new Bank([Bank.Nodes]);
        for (var number = 1; number <= 50; number++)
        {
            bank[Bank.Nodes[0]].Ask(number, Bank.Transfer("a@n2", number == 1 ? "a@n4" : "a@n3"));
            bank.Deliver();
        }

        Assert.Equal([100L, 50, 149, 101], Bank.Nodes.Select(node => bank[node].State.Disk.Balances["a"]));
        Assert.All(Bank.Nodes, node => Assert.InRange(bank[node].State.Disk.Committed.Count, 1, 3));
    }

    [Theory]
    [InlineData("a@n1", "a@n9", 1, "not on a node")]
    [InlineData("z@n1", "a@n2", 1, "no account 'z'")]
    [InlineData("a@n1", "a@n2", 101, "has 100 free")]
    [InlineData("a@n1", "a@n2", 0, "moves nothing")]
    public void An_impossible_transfer_is_refused(string from, string to, long amount, string reason)
    {
        var site = new Bank()[Bank.Nodes[0]].Ask(1, Bank.Transfer(from, to, amount));
        var end = Assert.Single(site.Effects.OfType<Effect.Report>().Select(report => report.Event).OfType<HistoryEvent.Completed>());
        Assert.Equal(Outcome.Failed, end.Outcome);
        Assert.Contains(reason, end.Reason, StringComparison.Ordinal);
    }
}
