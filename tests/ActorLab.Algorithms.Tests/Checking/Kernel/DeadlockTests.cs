using ActorLab.Checking;
using ActorLab.Core;

namespace ActorLab.Tests.Checking;

/// <summary>Worlds in which nothing can happen any more: a mistake, unless somebody intended them.</summary>
public sealed class DeadlockTests
{
    private static readonly string Name = ModelChecker.DeadlockFreedom.Name;

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void Two_who_wait_for_each_other_are_told_by_a_shortest_story(int threads)
    {
        var result = ModelChecker.Check(Opposite(), new CheckOptions { Threads = threads });
        Assert.Equal(VerdictKind.Violated, result[Name].Kind);
        Assert.Equal(["p 1: first", "p 2: first"], result.Counterexample!.Steps.Select(step => step.Text));
        Assert.False(result.Passed);
        Assert.True(result.Complete);
        Assert.Equal(VerdictKind.Holds, result["both are one's own"].Kind); // All else is judged as without it.
    }

    [Fact]
    public void The_story_can_be_taken_again_and_still_shows_it()
    {
        var story = ModelChecker.Check(Opposite()).Counterexample!;
        Assert.Null(ModelChecker.Replay(Opposite(), story.Ordinals).WhyNot(ModelChecker.DeadlockFreedom));
        Assert.Equal(
            "something can still happen in its last state",
            ModelChecker.Replay(Opposite(), Seq.ToSeq(story.Ordinals.Take(2))).WhyNot(ModelChecker.DeadlockFreedom));
        Assert.Equal(
            "its last state is a valid end",
            ModelChecker.Replay(Opposite(m => m.ValidEnd(_ => true)), story.Ordinals).WhyNot(ModelChecker.DeadlockFreedom));
    }

    [Fact]
    public void An_end_that_is_intended_is_none()
    {
        Assert.True(ModelChecker.Check(Opposite(m => m.ValidEnd(_ => true))).Passed);
        var m = new ModelBuilder("count");
        var x = m.Variable("x", 0);
        m.Step("up", s =>
        {
            s.Await(x[s] < 3);
            x[s] = x[s] + 1;
        });
        m.ValidEnd(s => x[s] == 3);
        Assert.True(ModelChecker.Check(m.Build()).Passed);
        m.ValidEnd(s => x[s] == 2);
        Assert.Equal(3, ModelChecker.Check(m.Build()).Counterexample!.Steps.Count);
    }

    [Fact]
    public void Processes_that_are_all_done_have_ended_as_they_should()
    {
        var m = new ModelBuilder("ends");
        var x = m.Variable("x", 0);
        m.Process("p", [1, 2], "only").Label("only", (s, i) => x[s] = i);
        Assert.True(ModelChecker.Check(m.Build()).Passed);
    }

    [Fact]
    public void It_is_judged_with_all_properties_or_by_its_name()
    {
        Assert.True(ModelChecker.Check(Opposite(), new CheckOptions { Properties = ["both are one's own"] }).Passed);
        Assert.Equal(VerdictKind.Violated, ModelChecker.Check(Opposite(), new CheckOptions { Properties = [Name] })[Name].Kind);
    }

    /// <summary>Two stories of one mistake would say no more than one.</summary>
    [Fact]
    public void Where_a_temporal_property_tells_of_it_there_is_no_second_verdict()
    {
        var told = ModelChecker.Check(Opposite(m => m.Temporal("ends", "-", new Formula.Eventually(m.Now("-", _ => false)))));
        Assert.Equal(["ends"], told.Verdicts.Where(verdict => verdict.Kind == VerdictKind.Violated).Select(verdict => verdict.Property.Name));
        var other = ModelChecker.Check(Opposite(m => m.Temporal("stays", "-", new Formula.Eventually(m.Now("-", _ => true)))));
        Assert.Equal([Name], other.Verdicts.Where(verdict => verdict.Kind == VerdictKind.Violated).Select(verdict => verdict.Property.Name));
    }

    [Fact]
    public void Roles_that_come_to_an_end_are_remarked_upon_until_somebody_says_which_ends_are_valid()
    {
        var silent = Walkers.Of(2, new Network());
        var result = ModelChecker.Check(silent);
        Assert.True(result.Passed);
        var remark = Assert.Single(result.Remarks, remark => remark.Contains("nothing can happen any more", StringComparison.Ordinal));

        Assert.True(ModelChecker.Check(silent with { ValidEnd = _ => true }) is { Passed: true, Remarks.IsEmpty: true });
        var told = ModelChecker.Check(silent with { ValidEnd = _ => false });
        Assert.Contains($"after {told.Counterexample!.Steps.Count} steps or more", remark, StringComparison.Ordinal);
        Assert.Null(ModelChecker.Replay(silent with { ValidEnd = _ => false }, told.Counterexample.Ordinals).WhyNot(ModelChecker.DeadlockFreedom));
    }

    /// <summary>A node may crash or not, a message be lost or not: who waits for that waits for ever.</summary>
    [Fact]
    public void That_a_fault_may_still_strike_does_not_hide_a_deadlock()
    {
        var calm = ModelChecker.Check(Walkers.Of(2, new Network()) with { ValidEnd = _ => false });
        var rough = ModelChecker.Check(Walkers.Of(2, new Network(Lossy: true), new FaultBudget(Crashes: 1, Duplicates: 1)) with { ValidEnd = _ => false });
        Assert.InRange(rough.Counterexample!.Steps.Count, 1, calm.Counterexample!.Steps.Count);
        Assert.DoesNotContain(rough.Counterexample.Steps, step => step.Kind == StepKind.Crash);
    }

    private static Model Opposite(Action<ModelBuilder>? more = null)
    {
        var m = new ModelBuilder("opposite");
        var a = m.Variable("a", 0);
        var b = m.Variable("b", 0);
        var p = m.Process("p", [1, 2], "first");
        p.Label("first", (s, i) => Take(s, i == 1 ? a : b, i));
        p.Label("second", (s, i) => Take(s, i == 1 ? b : a, i));
        p.Label("free", (s, _) => (a[s], b[s]) = (0, 0));
        m.Always("both are one's own", "-", s => !(p.At(s, 1) == "free" && p.At(s, 2) == "free"));
        more?.Invoke(m);
        return m.Build();

        static void Take(ModelStep s, Variable<int> fork, int who)
        {
            s.Await(fork[s] == 0);
            fork[s] = who;
        }
    }
}
