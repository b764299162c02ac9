using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Lab;

namespace ActorLab.Tests.Checking;

/// <summary>Of nothing everything is true: that is no verdict.</summary>
public sealed class NothingToJudgeTests
{
    [Fact]
    public void A_constraint_that_every_fair_behaviour_leaves_leaves_nothing_to_judge()
    {
        var result = ModelChecker.Check(Counter(limit: null));
        Assert.Equal(
            (VerdictKind.NotJudged, false, 3), (result["reaches -1"].Kind, result.Passed, CheckCommand.VerdictOf(result).ToExitCode()));
        Assert.Equal(VerdictKind.Holds, result["is positive"].Kind); // of the worlds within
        Assert.Contains(result.Remarks, remark => remark.Contains("Every fair behaviour leaves the constraint", StringComparison.Ordinal));
    }

    [Fact]
    public void One_fair_behaviour_within_it_is_enough()
    {
        var result = ModelChecker.Check(Counter(limit: 3));
        Assert.Equal(VerdictKind.Violated, result["reaches -1"].Kind);
        Assert.Equal(VerdictKind.Holds, result["reaches 2"].Kind);
    }

    [Fact]
    public void Without_fairness_all_may_stand_still_which_is_a_behaviour() =>
        Assert.Equal(VerdictKind.Violated, ModelChecker.Check(Counter(limit: null, fair: false))["reaches -1"].Kind);

    [Fact]
    public void Without_a_start_nothing_is_judged()
    {
        var m = new ModelBuilder("none");
        var x = m.Variable("x", 0);
        m.Start(s => x[s] == 1);
        m.Always("false", "-", _ => false);
        m.Temporal("never", "-", new Formula.Eventually(m.Now("-", _ => false)));
        var result = ModelChecker.Check(m.Build());
        Assert.All(result.Verdicts, verdict => Assert.Equal(VerdictKind.NotJudged, verdict.Kind));
        Assert.Contains("There is no initial world: nothing was judged.", result.Remarks);
    }

    /// <param name="limit">Where it goes no further; null for a counter that grows for ever.</param>
    /// <param name="fair">Whether it must go on.</param>
    private static Model Counter(int? limit, bool fair = true)
    {
        var m = new ModelBuilder("counter");
        var x = m.Variable("x", 0);
        m.Step("tick", s => x[s] = Math.Min(limit ?? int.MaxValue, x[s] + 1));
        m.Constraint(s => x[s] <= 3);
        if (fair)
        {
            m.Fair(Fairness.PerLabel(false));
        }

        m.Always("is positive", "-", s => x[s] >= 0);
        m.Temporal("reaches -1", "false of the system", new Formula.Eventually(m.Now("x = -1", s => x[s] == -1)));
        m.Temporal("reaches 2", "true of the system", new Formula.Eventually(m.Now("x = 2", s => x[s] == 2)));
        return m.Build();
    }
}
