using ActorLab.Algorithms.Quorum;
using ActorLab.Algorithms.Sessions;
using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Simulation;
using ActorLab.Workbench;

namespace ActorLab.Tests.Sessions;

public sealed class SessionsTests
{
    [Theory]
    [InlineData("", 0, 35_656)]
    [InlineData("gets=1 others=0", 1, 1_285)]
    [InlineData("nodes=3 read=2 gets=1 others=0", 0, 2_172)]
    public void Every_property_holds_in_every_world(string values, int crashes, int distinct)
    {
        var result = ModelChecker.Check(With(values) with { Faults = new FaultBudget(crashes) });
        Assert.True(result.Passed, string.Join(", ", result.Verdicts.Select(verdict => $"{verdict.Property.Name}: {verdict.Kind}")));
        Assert.Equal(distinct, result.Distinct);
    }

    [Theory]
    [InlineData("yours=0", "Read Your Writes", false)]
    [InlineData("yours=0", "Monotonic Reads", true)]
    [InlineData("monotonic=0", "Read Your Writes", true)]
    [InlineData("monotonic=0", "Monotonic Reads", false)]
    [Trait("Tier", "CI")]
    public void Neither_guarantee_implies_the_other(string values, string property, bool holds)
    {
        var result = ModelChecker.Check(With(values), new CheckOptions { Properties = [property] });
        var verdict = Assert.Single(result.Verdicts, one => one.Property.Name == property);
        Assert.Equal(holds ? VerdictKind.Holds : VerdictKind.Violated, verdict.Kind);
    }

    [Theory]
    [InlineData("", "Read Your Writes, Monotonic Reads")]
    [InlineData("puts=0", "Monotonic Reads")]
    [InlineData("puts=2 gets=0", "Monotonic Writes")]
    public void The_checker_judges_only_what_its_operations_can_break(string values, string guarantees) =>
        Assert.Equal(guarantees, string.Join(", ", With(values).Properties.OfType<Property.Always>().Select(one => one.Name)));

    [Fact]
    public void Operations_that_test_nothing_are_refused() => Assert.Throws<FormatException>(() => With("gets=0"));

    [Theory]
    [InlineData("n1 put x", 0, 0, 0)]
    [InlineData("n1 get x; n1 get x; n1 put x", 0, 0, 0)]
    [InlineData("n1 put x; n1 put y; n1 get z; n2 get x; n2 put x", 0, 0, 0)]
    [InlineData("n1 put x; n1 get x", 1, 0, 0)]
    [InlineData("n2 put x; n1 get x; n1 get x", 0, 1, 0)]
    [InlineData("n1 put x; n1 put x; n1 get x; n1 get x", 2, 1, 1)]
    public void Only_a_pair_of_one_session_and_one_key_is_evidence(string script, long yours, long reads, long writes)
    {
        var run = new SimulationRun(With("") with { Workload = [] }, new SimulationOptions { VirtualTime = TimeSpan.FromMinutes(1) });
        foreach (var (i, words) in script.Split("; ").Select(line => line.Split(' ')).Index())
        {
            var command = new QuorumCommand(words[2], words[1] == "put" ? $"v{i}" : null, new QuorumLevel(2, 2));
            run.Operate(Coordinator.At(new NodeId(words[0])), new Invoke(i + 1, command));
            run.RunFor(TimeSpan.FromSeconds(1));
        }

        Assert.All(run.History.Operations, operation => Assert.Equal(Outcome.Ok, operation.Outcome));
        Assert.Equal([yours, reads, writes], SessionJudge.Properties.Select(one => ((Property.Always)one).Covers!.Count!(run.World)));
    }

    [Fact]
    public void It_survives_every_fault() => Survives(new("nodes=5", FaultOptions.All, time: 15, quiet: 4));

    [Fact]
    public void It_passes_where_the_simulator_catches_its_mutants() =>
        Assert.All(SessionMutants.All.Select(mutant => mutant.Simulate).Distinct(), Survives);

    [Fact]
    public void The_store_as_a_whole_still_has_stale_reads()
    {
        var scenario = With("puts=0") with { Observers = [QuorumProperties.Observer], Properties = [QuorumProperties.Ordering[0]] };
        Assert.Contains(ModelChecker.Check(scenario).Verdicts, verdict => verdict.Kind == VerdictKind.Violated);
    }

    private static Scenario With(string values) => SessionScenario.Family.With(ScenarioArguments.Read(values));

    private static void Survives(SimulatorSetting setting)
    {
        var (scenario, options) = MutantMatrix.RunsOf(SessionScenario.Family, setting);
        Simulator.RunMany(scenario, options, Seeds.Of(5)).RequireHolds(Seeds.Reproduce(nameof(SessionsTests)));
    }
}
