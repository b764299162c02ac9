using ActorLab.Applications;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Seeded;
using static ActorLab.Tests.Applications.FakeWorkers;

namespace ActorLab.Tests.Applications;

/// <summary>The search of a cluster, when its workers fail, hang, or do not repeat themselves.</summary>
public sealed class SeedSearchTests : IDisposable
{
    private static readonly Storm ThreeCrashes = new(1, TimeSpan.FromSeconds(30), FaultPlan.None with
    {
        Schedule = [.. NodeId.Range(3).Select((node, at) => new ScriptedFault(TimeSpan.FromSeconds(at + 1), new FaultAction.Crash(node)))],
    }, [], []);

    private readonly FakeWorkers _workers = new(new Subject.Cluster());
    private readonly FakeSearchView _view = new();
    private readonly CancellationTokenSource _ctrlC = new();

    public void Dispose()
    {
        _workers.Dispose();
        _ctrlC.Dispose();
    }

    [Fact]
    public async Task Every_seed_runs_and_one_in_forty_runs_twice()
    {
        var (records, trouble) = await Search(runs: 100, request => request with { Threads = 3 });
        Assert.Equal(Enumerable.Range(1, 100), records.Select(record => (int)record.Seed));
        Assert.Equal((null, 3), (trouble, _view.Repeated));
        Assert.InRange(_workers.Started, 1, 3);
    }

    [Fact]
    public async Task A_failure_ends_the_search_and_is_confirmed_in_a_new_worker()
    {
        _workers.OnStorm = (job, _) => job.Seed >= 7 ? Failing(job) : new(Held(job));
        var (records, _) = await Search(runs: 100);
        Assert.Equal((7, VerdictKind.Violated, 2), (records[^1].Seed, records[^1].Verdict, _workers.Started));
        Assert.Equal(ThreeCrashes, StormFile.Load(records[^1].Replay!).Storm);
    }

    [Fact]
    public async Task The_first_story_is_told_before_the_shrinking_and_the_short_one_needs_no_new_worker()
    {
        var storiesAtEachTrial = new List<int>();
        _workers.OnStorm = (job, _) => Failing(job);
        _view.OnProgress = _ => storiesAtEachTrial.Add(_view.Stories);
        var (records, _) = await Search(runs: 10, request => request with { ShrinkTime = TimeSpan.FromMinutes(1) });
        Assert.NotNull(records[0].Shorter);
        Assert.Equal((1, 2), (storiesAtEachTrial[0], _workers.Started));
    }

    [Fact]
    public async Task A_run_with_other_steps_the_second_time_is_undecided()
    {
        _workers.OnStorm = (job, worker) => new(Held(job, hash: $"{worker.EarlierRuns}"));
        var only = Assert.Single((await Search(runs: 10)).Records);
        Assert.Equal((VerdictKind.Undecided, false), (only.Verdict, only.WasJudged()));
        Assert.Matches("Two runs of seed 1 differ.*Look there for", only.Sentence);
    }

    [Fact]
    public async Task One_seed_takes_two_runs_of_which_the_second_writes_the_report()
    {
        var reports = new List<bool>();
        _workers.OnStorm = (job, _) =>
        {
            reports.Add(job.Report is not null);
            return new(Held(job));
        };
        Assert.Equal(VerdictKind.Holds, Assert.Single((await Search(runs: 1)).Records).Verdict);
        Assert.Equal([false, true], reports);
    }

    [Fact]
    public async Task One_seed_is_undecided_if_the_run_for_its_report_takes_other_steps()
    {
        _workers.OnStorm = (job, worker) => new(Held(job, hash: $"{worker.EarlierRuns}"));
        var only = Assert.Single((await Search(runs: 1)).Records);
        Assert.Equal((VerdictKind.Undecided, false), (only.Verdict, only.WasJudged()));
    }

    [Fact]
    public async Task A_failure_whose_steps_change_when_lines_are_named_is_told_without_them()
    {
        _workers.OnStorm = (job, _) => job.Report is { NamesLines: true } ? new(Held(job, hash: "other")) : Failing(job);
        Assert.Equal(VerdictKind.Violated, Assert.Single((await Search(runs: 10)).Records).Verdict);
    }

    [Fact]
    public async Task A_failure_that_needs_earlier_runs_in_its_worker_is_undecided()
    {
        _workers.OnStorm = (job, worker) => worker.EarlierRuns >= 4 ? Failing(job, hash: "late") : new(Held(job));
        var last = (await Search(runs: 10)).Records[^1];
        Assert.Equal(VerdictKind.Undecided, last.Verdict);
        Assert.Contains("was not confirmed", last.Sentence, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_worker_that_dies_leaves_its_seed_undecided_and_keeps_the_earlier_ones()
    {
        _workers.OnStorm = (job, _) => job.Seed == 3 ? throw new CannotSimulate("It died.") : new(Held(job));
        var (records, trouble) = await Search(runs: 10);
        Assert.Equal("It died.", trouble);
        Assert.Equal([VerdictKind.Holds, VerdictKind.Holds, VerdictKind.Undecided], records.Select(record => record.Verdict));
    }

    [Fact]
    public async Task A_worker_that_is_stuck_is_replaced()
    {
        _workers.OnStorm = (job, _) => job.Seed == 3
            ? new(TestRecord.NotMade("Fake", job.Seed, "", "A step does not end.")) { IsLast = true }
            : new(Held(job));
        var (records, _) = await Search(runs: 5, request => request with { GoesOn = _ => true });
        Assert.Equal([3], records.Where(record => record.Verdict == VerdictKind.Undecided).Select(record => record.Seed));
        Assert.Equal((5, 2), (records.Count, _workers.Started));
    }

    [Fact]
    public async Task No_run_begins_after_the_time_is_up() =>
        Assert.Single((await Search(runs: 1_000, request => request with { For = TimeSpan.FromTicks(1) })).Records);

    [Fact]
    public async Task Ctrl_C_keeps_the_runs_so_far_and_is_undecided()
    {
        _workers.OnStorm = (job, _) =>
        {
            InterruptIf(job.Seed == 4);
            return new(Held(job));
        };
        var (records, trouble) = await Search(runs: 10);
        Assert.Equal("The simulation was interrupted.", trouble);
        Assert.Equal((4, VerdictKind.Undecided), (records.Count, records[^1].Verdict));
    }

    [Fact]
    public async Task Ctrl_C_before_the_confirmation_leaves_the_failure_undecided()
    {
        _workers.OnStorm = (job, _) =>
        {
            InterruptIf(job.Report is not null);
            return Failing(job);
        };
        var only = Assert.Single((await Search(runs: 10)).Records);
        Assert.Equal(VerdictKind.Undecided, only.Verdict);
        Assert.Contains("was not confirmed", only.Sentence, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Ctrl_C_while_it_shrinks_keeps_the_shortest_failure_so_far()
    {
        _workers.OnStorm = (job, _) => job.Storm?.CountFaults() == 0 ? new(Held(job)) : Failing(job);
        _view.OnProgress = text => InterruptIf(text.Contains("1 fault", StringComparison.Ordinal));
        var only = Assert.Single((await Search(runs: 10, request => request with { ShrinkTime = TimeSpan.FromHours(1) })).Records);
        Assert.Equal(VerdictKind.Violated, only.Verdict);
        Assert.Equal(1, StormFile.Load(only.Replay!).Storm!.CountFaults());
        Assert.Contains(_view.Warnings, warning => warning.StartsWith("Shrinking was cut short", StringComparison.Ordinal));
    }

    private static StormOutcome Failing(StormJob job, string hash = "same") => new(Failed(job, hash)) { Storm = job.Storm ?? ThreeCrashes };

    private void InterruptIf(bool condition)
    {
        if (condition)
        {
            _ctrlC.Cancel();
        }
    }

    /// <summary>Also checks that no worker is left, however the search has ended.</summary>
    private async Task<(IReadOnlyList<TestRecord> Records, string? Trouble)> Search(
        int runs, Func<ClusterRequest, ClusterRequest>? change = null)
    {
        var request = new ClusterRequest(_workers.Application.Request, new StormOptions("crash"), 1, runs, _workers.Root)
        {
            GoesOn = record => record.Verdict == VerdictKind.Holds,
        };
        var pool = new WorkerPool(_workers);
        var search = new SeedSearch(pool, change?.Invoke(request) ?? request, _view, _ctrlC.Token);
        var thrown = await Record.ExceptionAsync(() => search.Run(spread: null));
        pool.Dispose();
        Assert.Equal(0, _workers.Running);
        return (search.Records, thrown is null ? null : Assert.IsType<CommandFailed>(thrown).Message);
    }
}
