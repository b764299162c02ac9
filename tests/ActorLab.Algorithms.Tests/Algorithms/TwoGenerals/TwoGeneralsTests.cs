using ActorLab.Algorithms.TwoGenerals;
using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Simulation;
using ActorLab.Workbench;

namespace ActorLab.Tests.TwoGenerals;

public sealed class TwoGeneralsTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(7)]
    [InlineData(200)]
    public void Any_number_of_acknowledgements_fails_with_its_last_messenger(int acks)
    {
        var result = ModelChecker.Check(TwoGeneralsScenario.Family.With(("acks", acks)));

        Assert.Equal("Agreement", Assert.Single(result.Verdicts, verdict => verdict.Kind == VerdictKind.Violated).Property.Name);
        var steps = result.Counterexample!.Steps;
        Assert.Equal(acks, steps.Count(step => step.Kind == StepKind.Deliver));
        Assert.Single(steps, step => step.Kind == StepKind.Drop);
    }

    [Theory]
    [InlineData(1, 0, 9)]
    [InlineData(0, 1, 23)]
    public void It_holds_without_a_loss_or_without_the_claim_of_agreement(int agreement, int drops, long worlds)
    {
        var scenario = TwoGeneralsScenario.Family.With(("acks", 3), ("agreement", agreement));
        var result = ModelChecker.Check(scenario with { Faults = new FaultBudget(Drops: drops) });

        Assert.Null(result.Counterexample);
        Assert.Equal(worlds, result.Distinct);
    }

    [Fact]
    public void Only_the_last_messenger_is_a_risk_under_all_faults()
    {
        var (scenario, options) = MutantMatrix.RunsOf(TwoGeneralsScenario.Family, new("agreement=0", FaultOptions.All, time: 20));

        Assert.All(Enumerable.Range(1, 5), seed =>
        {
            var run = Simulator.Run(scenario, options with { Seed = seed });
            Assert.Null(run.Violation);
            Assert.Equal(VerdictKind.Holds, run.FindingOf("One Risk"));
        });
    }

    [Theory]
    [InlineData("21")]
    [InlineData("-1")]
    [InlineData("many")]
    public void A_bad_number_of_acknowledgements_is_refused(string acks) =>
        Assert.Throws<FormatException>(() => TwoGeneralsOnCluster.Operation.Build(Map.Of(("acks", acks))));
}
