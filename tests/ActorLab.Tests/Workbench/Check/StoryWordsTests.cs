using ActorLab.Algorithms.AtomicCommit;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Lab;
using ActorLab.Workbench;

namespace ActorLab.Tests.Lab;

/// <summary>The marks and the last line of a story, and the run that <c>--example</c> tells.</summary>
public sealed class StoryWordsTests
{
    [Theory]
    [InlineData("increment", "", "  2 thread t2: read", "from here on, every run violates fin", "x is 1, but 2 threads have written.")]
    [InlineData("generals", "n=3", "  2 w/general receives", "the traitor w lies to v", "but the loyal lieutenant v obeys retreat.")]
    [InlineData("lying-raft", "", " 12 n1/server receives", "the traitor n1 lies to n3", "another loyal replica \"put k1 v1\".")]
    public void A_counterexample_marks_the_step_that_matters_and_ends_with_the_values(
        string name, string values, string step, string mark, string ending)
    {
        var lines = Counterexample(name, values);
        var marked = lines.FindIndex(line => line.Contains(StoryWords.Mark, StringComparison.Ordinal));
        Assert.StartsWith($"      {StoryWords.Mark}{mark}", lines[marked], StringComparison.Ordinal);
        Assert.StartsWith(step, lines.Take(marked).Last(line => char.IsDigit(line[2])), StringComparison.Ordinal);
        Assert.EndsWith(ending, lines[^1], StringComparison.Ordinal);
    }

    [Fact]
    public void A_long_story_with_a_traitor_is_an_outline_that_shows_the_lie()
    {
        var target = TargetOf("lying-raft", "");
        var verdict = target.Check(new CheckOptions()).Verdicts.First(one => one.Kind == VerdictKind.Violated);
        var lines = StoryWords.For(AlgorithmIndex.Known, "lying-raft", target).Brief(verdict.Story!, verdict.Property).ToList();
        Assert.InRange(lines.Count, verdict.Story!.Steps.Count, 30);
        Assert.All(lines, line => Assert.InRange(line.Length, 1, 140));
        Assert.Contains(lines, line => line.EndsWith("Value is \"forged\", not \"v1\"", StringComparison.Ordinal));
    }

    [Fact]
    public void A_property_without_words_of_its_own_ends_with_what_it_read() =>
        Assert.Matches("^At the end, .+ = ", Counterexample("lock-naive", "")[^1]);

    [Fact]
    public void Isolation_is_not_listed_where_no_transaction_is_judged() =>
        Assert.Throws<ArgumentException>(() => TargetOf("spanner", "case=1").Check(new CheckOptions { Properties = [Mutant.Isolation] }));

    [Theory]
    [InlineData("Isolation", 1, VerdictKind.NotJudged)]
    [InlineData("External Consistency", 1, VerdictKind.NotJudged)]
    [InlineData("Isolation", 3, VerdictKind.Holds)]
    [Trait("Tier", "CI")]
    public void An_invariant_holds_only_if_some_world_has_its_evidence(string name, int ticks, VerdictKind kind)
    {
        var result = TargetOf("spanner", $"nodes=1 ranges=1 case=2 skew=0 ticks={ticks}").Check(new CheckOptions { Properties = [name] });
        Assert.Equal(kind, result.Verdicts.Single(one => one.Property.Name == name).Kind);
    }

    [Fact]
    public void A_breach_of_isolation_says_what_the_transactions_did()
    {
        var target = TargetOf("spanner:skips-commit-wait", "nodes=1 ranges=1 case=2 skew=0");
        var verdict = target.Check(new CheckOptions { Properties = [Mutant.Isolation] }).Verdicts.Single(one => one.Story is not null);
        var ending = StoryWords.For(AlgorithmIndex.Known, "spanner", target).Ending(verdict.Story!, verdict.Property);
        Assert.Matches("^At the end, .*: stale read.* T1 finished before .* T2 read a.judged = nil", ending);
    }

    [Fact]
    public void AC4_says_which_failures_excuse_an_abort()
    {
        Assert.Contains("2 of 2 participants had voted Yes", Counterexample("commit:forgets-its-vote", "crashes=1")[^1]);
        Assert.Contains("only a timeout or crash of the coordinator", CommitProperties.Agreement.Single(one => one.Name == "AC4").Claim);
    }

    [Fact]
    public void The_example_of_Paxos_has_its_phases_in_order() =>
        Assert.Matches("(?s)^An example: .*receives Prepare.*receives Promise.*receives Accept ", Example("paxos"));

    [Fact]
    public void A_model_without_a_goal_still_has_an_example() =>
        Assert.Matches("(?s)^An example: one run of 8 steps.*x: 1 .+ 2", Example("increment", "lock=1"));

    [Fact]
    public void A_violation_gets_no_example() => Assert.Empty(Example("increment"));

    [Theory]
    [InlineData("rotating-coordinator", "no deterministic consensus protocol always terminates")]
    [InlineData("first-come", "That does not refute FLP")]
    public void Valency_ends_with_a_conclusion(string name, string words)
    {
        using var text = new StringWriter();
        new ValencyView(new PlainRenderer(text, TextWriter.Null)).Conclude(name, TargetOf(name, "").Valency!(new CheckOptions()));
        Assert.Contains(words, text.ToString(), StringComparison.Ordinal);
    }

    private static CheckTarget TargetOf(string name, string values) => CheckFamily.Find(AlgorithmIndex.Known, name)
        .With(ScenarioArguments.Read(values).ToDictionary(pair => pair.Key, pair => pair.Value), new CheckWorld());

    private static List<string> Counterexample(string name, string values)
    {
        var target = TargetOf(name, values);
        var verdict = target.Check(new CheckOptions()).Verdicts.First(one => one.Kind == VerdictKind.Violated);
        return [.. StoryWords.For(AlgorithmIndex.Known, name, target).Counterexample(verdict.Story!, verdict.Property)];
    }

    private static string Example(string name, string values = "")
    {
        using var text = new StringWriter();
        var target = TargetOf(name, values);
        ExampleRun.Show(
            new PlainRenderer(text, TextWriter.Null), StoryWords.For(AlgorithmIndex.Known, name, target), target, target.Check(new()));
        return text.ToString();
    }
}
