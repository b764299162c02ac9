using ActorLab.Algorithms.BenOr;
using ActorLab.Algorithms.Meetings;
using ActorLab.Algorithms.SharedCoin;
using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Simulation;
using ActorLab.Workbench;

namespace ActorLab.Tests.SharedCoin;

public sealed class SharedCoinTests
{
    [Fact]
    public void Two_of_four_coins_reach_everybody()
    {
        var result = ModelChecker.Check(CoinScenario.Family.With());

        Assert.Null(result.Counterexample);
        Assert.Equal(25_407, result.Distinct);
    }

    [Fact]
    public void Pairs_that_wait_only_for_each_other_have_too_few_coins_in_common() => Assert.Contains(
        ModelChecker.Check(CoinScenario.Family.With(("t", 2))).Verdicts,
        verdict => verdict is { Kind: VerdictKind.Violated, Property.Name: CoinScenario.CommonCoins });

    [Fact]
    public void Ben_Or_agrees_and_never_gets_stuck_with_this_coin()
    {
        var result = ModelChecker.Check(SharedBenOrScenario.Family.With(("processes", 2), ("t", 0), ("ones", -1), ("rounds", 3)));

        Assert.Null(result.Counterexample);
        Assert.Equal(242, result.Distinct);
    }

    [Theory]
    [InlineData("ones=0", "0 Is Decided")]
    [InlineData("ones=3", "1 Is Decided")]
    [InlineData("t=0", "0 Is Decided")]
    [InlineData("ones=2 rounds=1", "1 Is Decided")]
    [InlineData("processes=2 t=0", "0 Is Decided, 1 Is Decided")]
    [Trait("Tier", "Weekly")]
    public void Only_a_value_that_the_inputs_leave_open_must_be_decided(string values, string goals)
    {
        var result = ModelChecker.Check(SharedBenOrScenario.Family.With(ScenarioArguments.Read(values)));

        Assert.True(result.Passed);
        var reached = result.Verdicts.Where(one => one.Kind == VerdictKind.Reached);
        Assert.Equal(goals, string.Join(", ", reached.Select(one => one.Property.Name)));
    }

    [Fact]
    public void A_search_that_is_too_short_for_any_decision_is_refused() =>
        Assert.Throws<FormatException>(() => SharedBenOrScenario.Family.With(("processes", 2), ("t", 0), ("rounds", 1)));

    [Fact]
    public void All_decide_alike_although_messages_are_lost_and_overtaken()
    {
        var plan = new Decide([0, 1, 1, 0, 1], 2, false, default);
        var family = new ScenarioFamily("meeting", "", [], _ => SharedCoinOnCluster.ScenarioOf(plan.Nodes) with
        {
            Workload = [new PlannedOperation(MeetingForm.ConvenerAddress, new Invoke(1, plan))],
        });
        var (scenario, options) = MutantMatrix.RunsOf(family, new("", FaultMixes.Overtaking with { Loss = 0.05 }, time: 20, quiet: 10));

        Assert.All(Enumerable.Range(1, 5), seed =>
        {
            var minutes = (Minutes)Assert.Single(Simulator.Run(scenario, options with { Seed = seed }).History.Operations).Reply!;
            Assert.True(minutes is { IsComplete: true, Tally.HasAgreement: true }, $"seed {seed}: {minutes}");
        });
    }
}
