using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Tests.Mutants;

namespace ActorLab.Tests.Paxos;

public sealed class MutantTests
{
    private static readonly CheckOptions Consistency = new() { Properties = ["Consistency"] };

    [Theory]
    [InlineData("accepts-below-its-promise", "Consistency", 14)]
    [InlineData("takes-its-own-value", "Consistency", 14)]
    [InlineData("makes-up-a-value", "Nontriviality", 7)]
    [InlineData("shares-its-numbers", "One Value Per Ballot", 12)]
    [InlineData("forgets-its-promise", "Consistency", 15)]
    [InlineData("learns-too-early", "Truthful Learning", 7)]
    [InlineData("never-asks", "Learners Learn In The End", 12)]
    [InlineData("asks-acceptors-only", "Learners Learn In The End", 23)]
    public void Each_mutant_is_caught_by_the_property_that_should(string mutant, string property, int steps)
    {
        var result = ModelChecker.Check(Wrong.Small($"paxos:{mutant}"), new CheckOptions { Properties = [property] });
        Assert.Null(result.Failure);
        Assert.Equal(VerdictKind.Violated, result[property].Kind);
        Assert.Equal(steps, result[property].Story!.Steps.Count);
    }

    internal static Scenario Losing(Scenario scenario, int drops) => scenario with { Faults = scenario.Faults with { Drops = drops } };

    /// <summary>A value that is accepted against a chosen one is seen before it is chosen itself.</summary>
    [Theory]
    [InlineData("accepts-below-its-promise")]
    [InlineData("takes-its-own-value")]
    [InlineData("forgets-its-promise")]
    [Trait("Tier", "CI")]
    public void That_a_chosen_value_stays_is_broken_before_consistency_is(string mutant)
    {
        var result = ModelChecker.Check(Wrong.Small($"paxos:{mutant}"));
        Assert.Equal(VerdictKind.Violated, result["A Chosen Value Stays"].Kind);
        Assert.Equal(VerdictKind.Undecided, result["Consistency"].Kind);
    }

    /// <summary>The mistake needs a crash to show: without one, the very same roles pass.</summary>
    [Fact]
    public void A_forgetful_acceptor_passes_where_nothing_crashes() =>
        Assert.True(ModelChecker.Check(Wrong.Of("paxos:forgets-its-promise", ("learners", 0))).Passed);

    [Fact]
    public void The_story_of_the_dropped_guard_is_shortest()
    {
        var scenario = Wrong.Small("paxos:accepts-below-its-promise");
        Assert.Equal(VerdictKind.Undecided, ModelChecker.Check(scenario, Consistency with { MaxDepth = 13 })["Consistency"].Kind);
        var story = ModelChecker.Check(scenario, Consistency with { MaxDepth = 14 }).Counterexample!;
        Assert.Contains(
            "Disk.Accepted.Number: 1.n2 -> 1.n1", story.Steps[^1].Changes.Select(change => change.ToString()));
    }
}
