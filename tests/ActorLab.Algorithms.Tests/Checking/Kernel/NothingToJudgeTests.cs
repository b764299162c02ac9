using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Workbench;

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
        Assert.Contains("There is no initial state: nothing was checked.", result.Remarks);
    }

    [Theory]
    [InlineData("primary-backup", "writes=0 reads=0", "No Split Brain", "write with a server on its own")]
    [InlineData("primary-backup", "writes=0", "One Copy", "answer that follows a write")]
    [InlineData("chain-replication", "writes=0", "One Copy", "answer that follows a write")]
    [InlineData("tickets", "takes=0", "No Stale Answer", "question after a ticket")]
    [InlineData("tickets", "takes=1", "No Ticket Twice", "later ticket")]
    [InlineData("broadcasts", "rung=3 messages=1", "FIFO Order", "later delivery from one origin")]
    [InlineData("quorum", "gets=0", "No Stale Read", "read key")]
    [InlineData("snapshot", "snapshots=0", "Recorded Total", "recent snapshot")]
    [InlineData("campaign", "orders=0", "IC1", "complete battle")]
    [InlineData("chain", "payments=0 blocks=1", "Only Owners Spend", "confirmation")]
    [InlineData("commit", "transfers=0", "AC1", "second decision")]
    [InlineData("three-phase", "transfers=0", "Agreement", "decision")]
    [InlineData("mutex", "entries=0", "Mutual Exclusion", "contested critical section")]
    [InlineData("quorum-handoff", "puts=0", "Writes Are Durable", "written key")]
    [Trait("Tier", "CI")]
    public void An_invariant_about_events_that_never_happen_is_not_judged(string name, string values, string property, string noun)
    {
        var result = ModelChecker.Check(BuiltIn.Algorithms.Family(name).With(ScenarioArguments.Read(values)));
        Assert.Equal(VerdictKind.NotJudged, result[property].Kind);
        Assert.Equal(result.Verdicts.Any(verdict => verdict.Kind == VerdictKind.Holds), result.Passed);
        Assert.Contains($"{property} was not checked, because no state has any {noun}.", result.Remarks);
        Assert.DoesNotContain(result.Remarks, remark => remark.Contains("fair behaviour", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("snapshot", "snapshots=0")]
    [InlineData("commit", "legs=1")]
    [InlineData("commit-wait", "ticks=1")]
    [InlineData("stake", "slots=1")]
    public void A_setting_that_is_too_small_for_a_goal_is_undecided(string name, string values)
    {
        var result = ModelChecker.Check(BuiltIn.Algorithms.Family(name).With(ScenarioArguments.Read(values)));
        Assert.Contains(result.Verdicts, verdict => verdict.Kind == VerdictKind.NeverReached);
        Assert.Equal(VerdictKind.Undecided, CheckCommand.VerdictOf(result));
    }

    [Fact]
    public void A_goal_that_no_bound_hides_is_out_of_reach()
    {
        var m = new ModelBuilder("counter");
        var x = m.Variable("x", 0);
        m.Step("tick", s => x[s] = Math.Min(3, x[s] + 1));
        m.Sometimes("reaches 4", "false of the system", s => x[s] == 4);
        Assert.Equal(VerdictKind.Violated, CheckCommand.VerdictOf(ModelChecker.Check(m.Build())));
    }

    [Fact]
    public void Without_a_snapshot_none_is_said_to_complete() => Assert.Equal(
        VerdictKind.NotJudged, ModelChecker.Check(BuiltIn.Algorithms.Family("snapshot").With(("snapshots", 0)))["Snapshots Complete"].Kind);

    [Theory]
    [InlineData("case=6", "First Committer Wins")]
    [InlineData("level=2 case=3", "No Dirty Reads, Snapshot Reads")]
    [InlineData("level=3 case=3", "No Dirty Reads, Money Is Conserved, Snapshot Reads")]
    [Trait("Tier", "CI")]
    public void Transactions_claim_only_what_their_level_promises_and_their_case_tries(string values, string claims)
    {
        var result = ModelChecker.Check(BuiltIn.Algorithms.Family("tx").With(ScenarioArguments.Read(values)));
        var held = result.Verdicts.Where(verdict => verdict.Kind == VerdictKind.Holds).Select(verdict => verdict.Property.Name);
        Assert.Equal($"{claims}, Locks Are Released", string.Join(", ", held));
    }

    [Fact]
    public void Roles_that_never_take_a_step_show_no_liveness()
    {
        var result = ModelChecker.Check(BuiltIn.Algorithms.Family("mutex").With(("entries", 0)));
        Assert.Equal(VerdictKind.NotJudged, result["No Starvation"].Kind);
        Assert.Contains(result.Remarks, remark => remark.StartsWith("Nothing happens", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void Only_an_answer_within_the_constraint_is_evidence(int threads)
    {
        var answers = new Observer<int>("answers", 0, (count, turn) =>
            count + turn.Effects.Count(effect => effect is Effect.Report { Event: HistoryEvent.Completed }));
        var store = BuiltIn.Algorithms.Family("chain-replication").With(("servers", 1));
        store = store with { Observers = store.Observers.Add(answers) };
        var options = new CheckOptions { Threads = threads, Properties = ["One Copy"] };

        Assert.Equal(VerdictKind.Holds, ModelChecker.Check(store, options)["One Copy"].Kind);
        var silent = store with { Constraint = world => store.Constraint?.Invoke(world) != false && world.Observed(answers) == 0 };
        Assert.Equal(VerdictKind.NotJudged, ModelChecker.Check(silent, options)["One Copy"].Kind);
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
