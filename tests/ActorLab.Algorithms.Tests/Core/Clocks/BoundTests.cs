using ActorLab.Algorithms.CommitWait;
using ActorLab.Algorithms.TrueTime;
using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Simulation;
using ActorLab.Workbench;

namespace ActorLab.Tests.Clocks;

/// <summary>The clock algorithms on both sides of their bounds.</summary>
public sealed class BoundTests
{
    [Theory]
    [InlineData("hybrid", "", 5_350)]
    [InlineData("truetime", "", 21_255)]
    [InlineData("commit-wait", "", 7_735)]
    [InlineData("commit-wait", "wait=0 skew=0", 476)]
    public void Within_its_bound_it_holds_in_every_world(string family, string values, int distinct)
    {
        var result = Check(family, values);
        Assert.True(result.Passed, $"{result.Counterexample}");
        Assert.Equal(distinct, result.Distinct);
    }

    [Theory]
    [InlineData("truetime", "wrong=2", TrueTimeScenario.HoldsTrueTime)]
    [InlineData("truetime", "drift=202", TrueTimeScenario.HoldsTrueTime)]
    [InlineData("commit-wait", "skew=2", CommitWaitScenario.ExternalConsistency)]
    [InlineData("commit-wait", "wait=0", CommitWaitScenario.ExternalConsistency)]
    public void Beyond_its_bound_it_breaks(string family, string values, string property) => Assert.Equal(VerdictKind.Violated, Check(family, values)[property].Kind);

    [Theory]
    [InlineData("hybrid", "nodes=3 skew=400 offset=500")]
    [InlineData("truetime", "masters=5 wrong=2 daemons=3")]
    public void It_survives_every_fault(string family, string values) =>
        Simulate(family, new(values, FaultOptions.All, time: 10), Seeds.Of(5)).RequireHolds(Seeds.Reproduce(nameof(BoundTests)));

    [Fact]
    [Trait("Tier", "CI")]
    public void A_hundred_thousand_transactions_within_the_bound_are_in_order()
    {
        var summary = Simulate("commit-wait", new("nodes=5 bound=7 skew=7", FaultOptions.All, time: 10, quiet: 0.5), Seeds.Of(55));
        summary.RequireHolds(Seeds.Reproduce(nameof(BoundTests)));
        Assert.True(!Seeds.All || summary.Completed >= 100_000, $"{summary}");
    }

    [Theory]
    [InlineData("skew=50")]
    [InlineData("skew=7 wait=0")]
    public void Otherwise_every_run_of_ten_seconds_has_a_violation(string values) => Assert.Equal(
        3, Simulate("commit-wait", new($"nodes=5 bound=7 {values}", time: 10), [1, 2, 3]).RunsThatViolated(CommitWaitScenario.ExternalConsistency));

    private static CheckResult Check(string family, string values) => ModelChecker.Check(BuiltIn.Algorithms.Family(family).With(ScenarioArguments.Read(values)));

    private static SimulationSummary Simulate(string family, SimulatorSetting setting, IEnumerable<long> seeds)
    {
        var (scenario, options) = MutantMatrix.RunsOf(BuiltIn.Algorithms.Family(family), setting);
        return Simulator.RunMany(scenario, options, seeds);
    }
}
