using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Tests.Liars;

/// <summary>Both sides of each bound on traitors.</summary>
[Trait("Tier", "CI")]
public sealed class CheckerTests
{
    [Theory]
    [InlineData("pbft-model", "", 3_876)]
    [InlineData("pbft-model", "period=1 reduce=1", 2_482)] // reaches a stable checkpoint
    [InlineData("pbft-model", "strategy=6 reduce=1", 27_020)]
    [InlineData("pbft-model", "strategy=1 views=1 reduce=1", 1_651)]
    [InlineData("pbft-model", "views=1 reduce=1 finish=0", 57_424)]
    [InlineData("ben-or-byzantine", "strategy=2", 376)]
    [Trait("Tier", "Weekly")]
    public void Within_the_bound_every_property_holds(string family, string values, int distinct)
    {
        var result = Check(family, values);
        Assert.True(result.Passed, string.Join(", ", result.Verdicts.Select(verdict => $"{verdict.Property.Name}: {verdict.Kind}")));
        Assert.Equal(distinct, result.Distinct);
    }

    [Theory]
    [InlineData("pbft-model", "replicas=3 f=1 quorum=2", "Agreement", 5)]
    [InlineData("pbft-model", "replicas=3 f=1 strategy=1 views=1", "Progress", 7)]
    [InlineData("lying-raft", "", "Agreement", 17)]
    [InlineData("lying-paxos", "", "Agreement", 12)]
    public void Beyond_it_one_traitor_is_enough(string family, string values, string property, int steps)
    {
        var verdict = Check(family, values)[property];
        Assert.Equal((VerdictKind.Violated, steps), (verdict.Kind, verdict.Story?.Steps.Count ?? 0));
    }

    private static CheckResult Check(string family, string values) =>
        ModelChecker.Check(CheckFamily.Find(BuiltIn.Algorithms, family).Family!.With(ScenarioArguments.Read(values)), new CheckOptions { MaxStates = 300_000 });
}
