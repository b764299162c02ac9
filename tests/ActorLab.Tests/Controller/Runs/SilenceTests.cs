using ActorLab.Applications;
using ActorLab.Checking;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;
using static ActorLab.Testing.Names;

namespace ActorLab.Tests.Runs;

/// <summary>Histories have a letter for each second: <c>+</c> succeeded, <c>-</c> was refused, <c>?</c> had no answer.</summary>
public sealed class SilenceTests
{
    private const long Second = 1_000_000;

    [Theory]
    [InlineData("+??+?", 0, "3 of 5 operations")]
    [InlineData("+??+", 0, null)]
    [InlineData("+----", 0, null)]
    [InlineData("+????????????+", 13, null)] // under the fault
    [InlineData("+????????????+", 2, null)] // while it recovers
    [InlineData("+?+????????????+", 2, "12 of 14 operations")]
    [InlineData("+?+????+", 2, null)] // too few to tell
    [InlineData("++++++++++++++????????????+", 13, null)] // most succeeded
    [InlineData("+????????????????????????????????+", 2, "10 of 12 operations")] // after the time for recovery
    public void Only_missing_answers_that_no_fault_explains_leave_a_run_undecided(string history, int faultUntil, string? count) =>
        Assert.Equal(
            count is null ? null : $"While no fault was in force, {count} had no answer, so too little was checked.",
            Silence.Judge(ResultOf(history, faultUntil), needsFault: false).SingleOrDefault()?.Sentence);

    [Theory]
    [InlineData(Outcome.Unknown, true, "Violated")]
    [InlineData(Outcome.Unknown, false, "Undecided")]
    [InlineData(Outcome.Failed, false, null)]
    [InlineData(Outcome.Ok, false, null)]
    public async Task A_node_that_answers_only_reads_has_not_recovered(Outcome outcome, bool isTimeout, string? verdict)
    {
        var end = new CallEnd(outcome, null, "ArgumentException: Timeout must be positive.") { IsTimeout = isTimeout };
        var run = new FakeNodes { WriteEnds = _ => end }.Run() with { RecoversWithin = TimeSpan.Zero };
        Assert.Equal(verdict, (await WriteProbe.Judge(run, new History([]), 0, CancellationToken.None))?.Verdict.ToString());
    }

    [Fact]
    public async Task A_write_that_times_out_is_not_hidden_by_one_that_throws()
    {
        var nodes = new FakeNodes
        {
            WriteEnds = _ => new CallEnd(Outcome.Unknown, null, "InvalidOperationException"),
            SecondWriteEnds = _ => new CallEnd(Outcome.Unknown, null, "AskTimeoutException") { IsTimeout = true },
        };
        var run = nodes.Run() with { RecoversWithin = TimeSpan.Zero };
        Assert.Equal(VerdictKind.Violated, (await WriteProbe.Judge(run, new History([]), 0, CancellationToken.None))?.Verdict);
    }

    [Fact]
    public void The_summaries_count_the_missing_answers()
    {
        Assert.EndsWith("2 of 5 operations had no answer.", ResultOf("+??-+", 3).Sentence);
        Assert.Contains("2 unknown (2 had no answer)", TestWords.OperationsOf(RecordOf("+??-+", 3)));
    }

    [Theory]
    [InlineData("+?+??", "n1 fell silent at 3.0 s.")]
    [InlineData("+??+", "")]
    public void A_node_fell_silent_at_the_first_request_after_its_last_answer(string history, string sentence) =>
        Assert.Equal(sentence, Silence.Tell(Silence.Onsets(ResultOf(history, 0).History)));

    [Fact]
    public void A_search_needs_a_fault_in_only_one_of_its_seeds()
    {
        Assert.Null(SearchJudge.Of([RecordOf("+++", 0), RecordOf("+++", 2)], needsFault: true));
        Assert.Null(SearchJudge.Of([RecordOf("+++", 0)], needsFault: false));
        Assert.StartsWith("Faults Strike, over 2 runs", SearchJudge.Of([RecordOf("+++", 0), RecordOf("+++", 0)], needsFault: true));
    }

    [Fact]
    public void A_fault_that_did_nothing_is_not_enough_for_a_search()
    {
        var record = RecordOf("+++", 2);
        var idle = record with { Faults = [.. record.Faults.Select(fault => fault with { DidBite = false })] };
        Assert.StartsWith("Faults Strike", SearchJudge.Of([idle], needsFault: true));
    }

    [Fact]
    public void A_search_adds_up_the_missing_answers_of_its_seeds() => Assert.Contains(
        "12 of 18 operations had no answer", SearchJudge.Of([.. Enumerable.Repeat(RecordOf("+?+????+", 2), 3)], needsFault: true));

    private static TestRecord RecordOf(string history, int faultUntil) =>
        TestRecord.Of(new TestRequest("app", new Dictionary<string, string>(), 1, default), "", 1, ResultOf(history, faultUntil)) with
        {
            Application = new AppRecord(new Dictionary<string, string>(), [], []),
        };

    /// <summary>The fault begins at second 1. There is none if it ends at 0.</summary>
    private static RunResult ResultOf(string history, int faultUntil)
    {
        var operations = history.Select((letter, at) => new HistoryOperation(
            new Address(n1, "client"), at, "get", at * Second, (at * Second) + 10,
            letter switch { '+' => Outcome.Ok, '-' => Outcome.Failed, _ => Outcome.Unknown }, null));
        Seq<Bite> faults = faultUntil == 0 ? [] : [new Bite(Second, faultUntil * Second, "pause", "", "", DidBite: true)];
        var result = new RunResult(
            0, new History([.. operations]), faults, history.Length * Second, null, [new("Own", Basis.Clients, VerdictKind.Holds, "")]);
        return result with { Calm = CalmOperations.Of(result, TimeSpan.FromSeconds(20)) };
    }
}
