using ActorLab.Algorithms.Quorum;
using ActorLab.Checking;
using ActorLab.Core;
using static ActorLab.Algorithms.Quorum.QuorumProperties;

namespace ActorLab.Tests.Quorum;

public sealed class CheckerTests
{
    private static readonly CheckOptions Bounded = new() { MaxStates = 500_000 };

    [Theory]
    [InlineData("", 0, 266_665)]
    [InlineData("nodes=2 read=1 puts=2 gets=1", 0, 23_499)]
    [InlineData("nodes=2 read=1 gets=1 repair=1 retries=1", 1, 60_923)]
    [Trait("Tier", "Weekly")]
    public void Overlapping_quorums_with_write_back_keep_every_promise(string values, int crashes, int distinct) =>
        Passes(QuorumScenario.Family.With(ScenarioArguments.Read(values)) with { Faults = new FaultBudget(crashes) }, distinct);

    [Fact]
    public void Two_writes_keep_every_promise_that_needs_no_read()
    {
        var result = ModelChecker.Check(QuorumScenario.Family.With(("puts", 2), ("gets", 0)), Bounded);
        Assert.Equal(
            [(NoStaleRead, VerdictKind.NotJudged), (ReadsNeverGoBack, VerdictKind.NotJudged)],
            result.Verdicts.Where(verdict => verdict.Kind != VerdictKind.Holds).Select(verdict => (verdict.Property.Name, verdict.Kind)));
        Assert.Equal(75_001, result.Distinct);
    }

    [Fact]
    public void Hinted_handoff_loses_no_write() => Passes(QuorumScenario.Handoff.With(), 17_070);

    [Fact]
    public void Overlap_alone_rules_out_stale_reads() =>
        Assert.True(ModelChecker.Check(QuorumScenario.Family.With(("writeback", 0), ("gets", 1)), Bounded).Passed);

    [Theory]
    [InlineData("read=1 gets=1", NoStaleRead)]
    [InlineData("read=3 write=1 puts=2 gets=0", NoLostUpdate)]
    [InlineData("writeback=0", ReadsNeverGoBack)]
    [InlineData("nodes=2 replicas=1 sloppy=1 gets=1", NoStaleRead)]
    [InlineData("nodes=2 replicas=1 sloppy=1 puts=2 gets=0", NoLostUpdate)]
    [InlineData("nodes=2 replicas=1 sloppy=1", ReadsNeverGoBack)]
    public void A_weaker_setting_breaks_its_promise(string values, string property)
    {
        var result = ModelChecker.Check(QuorumScenario.Family.With(ScenarioArguments.Read(values)), Bounded with { Properties = [property] });
        Assert.Contains(result.Verdicts, verdict => verdict.Property.Name == property && verdict.Kind == VerdictKind.Violated);
    }

    private static void Passes(Scenario scenario, int distinct)
    {
        var result = ModelChecker.Check(scenario, Bounded);
        Assert.True(result.Passed, string.Join(", ", result.Verdicts.Select(verdict => $"{verdict.Property.Name}: {verdict.Kind}")));
        Assert.Equal(distinct, result.Distinct);
    }
}
