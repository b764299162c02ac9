using ActorLab.Applications;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Seeded;
using static ActorLab.Tests.Applications.FakeWorkers;

namespace ActorLab.Tests.Applications;

/// <summary>The one search for tests, as <c>--tests</c> and as <c>--test</c> use it.</summary>
public sealed class TestSearchTests : IDisposable
{
    private readonly FakeWorkers _project = new(new Subject.Tests(TestSource.Project, null)) { TestNames = ["First", "Second"] };
    private readonly FakeWorkers _method = new(new Subject.Tests(TestSource.Method, "Only"));
    private readonly CancellationTokenSource _ctrlC = new();

    public void Dispose()
    {
        _project.Dispose();
        _method.Dispose();
        _ctrlC.Dispose();
    }

    [Fact]
    public async Task A_test_that_crashes_its_worker_always_fails_and_costs_only_itself()
    {
        _project.OnTest = (job, _) => job.Test == "First" ? throw new CannotSimulate("Overflow") { IsCrashOfProgram = true } : Passing(job);
        Assert.Equal([(TestStatus.AlwaysFailing, 1), (TestStatus.Stable, 30)], (await Suite()).Select(one => (one.Status, one.Schedules)));
    }

    [Fact]
    public async Task A_worker_that_dies_for_another_reason_is_not_held_against_the_test()
    {
        _project.OnTest = (job, _) => job is { Test: "First", Seed: 4 } ? throw new CannotSimulate("It was killed.") : Passing(job);
        var first = (await Suite())[0];
        Assert.Equal((TestStatus.NotSimulated, "Under seed 4: It was killed."), (first.Status, first.Sentence));
    }

    [Fact]
    public async Task A_test_that_is_cut_off_leaves_its_worker_to_no_other_test()
    {
        _project.OnTest = (job, worker) =>
            job.Test == "First" || worker.Number == 1 ? new(Failed(job)) { Failure = "Timeout", WasCutOff = true } : Passing(job);
        var verdicts = await Suite();
        Assert.Equal([(TestStatus.AlwaysFailing, 20), (TestStatus.Stable, 30)], verdicts.Select(one => (one.Status, one.Schedules)));
        Assert.Empty(verdicts[1].Details);
    }

    [Fact]
    public async Task A_failure_that_the_witness_does_not_see_is_not_simulated()
    {
        _project.OnTest = (job, _) => job.Report is null ? Failing(job) : Passing(job);
        Assert.All(await Suite(), verdict => Assert.Equal(TestStatus.NotSimulated, verdict.Status));
    }

    [Fact]
    public async Task A_test_that_passes_only_once_in_a_worker_is_not_simulated()
    {
        _project.OnTest = (job, worker) => worker.EarlierRuns == 0 ? Passing(job) : Failing(job);
        var first = (await Suite())[0];
        Assert.Equal(TestStatus.NotSimulated, first.Status);
        Assert.Contains("has ended in two ways", first.Sentence, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Ctrl_C_makes_no_test_stable()
    {
        _project.OnTest = InterruptedAt(seed: 9);
        var search = new SuiteSearch(_project, RequestFor(_project, 1, 30), (_, _) => { }, _ctrlC.Token);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => search.Run(_ => true));
        Assert.Equal((0, 0), (search.Verdicts.Count, _project.Running));
    }

    [Fact]
    public async Task A_method_stops_at_its_first_failure_and_keeps_the_shrunk_schedule()
    {
        _method.OnTest = (job, _) => job.Seed >= 6 ? Failing(job) : Passing(job);
        var records = await Method(seed: 1, runs: 100);
        Assert.Equal((6, VerdictKind.Violated), (records.Count, records[^1].Verdict));
        Assert.Equal(_method.Application.Request.Subject, StormFile.Load(records[^1].Replay!).App.Subject);
    }

    [Fact]
    public async Task A_method_that_keeps_going_has_a_record_for_every_seed()
    {
        _method.OnTest = (job, _) => Failing(job);
        var records = await Method(seed: 1, runs: 50, SearchEnd.Never);
        Assert.Equal(50, records.Count(record => record.Verdict == VerdictKind.Violated));
    }

    [Fact]
    public async Task The_seed_of_a_method_names_one_schedule_wherever_the_search_begins()
    {
        var schedules = new List<string>();
        _method.OnTest = (job, _) =>
        {
            if (job is { Seed: 14, Report: null })
            {
                schedules.Add(System.Text.Json.JsonSerializer.Serialize(job.Scheduling));
            }

            return Passing(job);
        };
        await Method(seed: 1, runs: 20);
        var alone = Assert.Single(await Method(seed: 14, runs: 1));
        Assert.Equal((14, VerdictKind.Holds, 3), (alone.Seed, alone.Verdict, schedules.Count));
        Assert.Single(schedules.Distinct());
    }

    [Fact]
    public async Task A_method_whose_runs_differ_is_undecided()
    {
        _method.OnTest = (job, worker) => Passing(job) with { Record = Held(job, hash: $"{worker.EarlierRuns}") };
        var last = (await Method(seed: 1, runs: 10))[^1];
        Assert.Equal(VerdictKind.Undecided, last.Verdict);
        Assert.Contains("Two runs of seed 2 differ", last.Sentence, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_method_that_lacks_a_server_is_undecided()
    {
        _method.OnTest = (job, _) => Failing(job) with { Lacked = "There is no Redis." };
        var only = Assert.Single(await Method(seed: 1, runs: 100));
        Assert.Equal(VerdictKind.Undecided, only.Verdict);
        Assert.StartsWith("There is no Redis.", only.Sentence, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Ctrl_C_leaves_a_method_undecided()
    {
        _method.OnTest = InterruptedAt(seed: 5);
        var search = new MethodSearch(_method, RequestFor(_method, 1, 30), new FakeSearchView(), _ctrlC.Token);
        await Assert.ThrowsAsync<CommandFailed>(() => search.Run(spread: null));
        Assert.Equal((5, VerdictKind.Undecided, 0), (search.Records.Count, search.Records[^1].Verdict, _method.Running));
    }

    private static TestOutcome Passing(TestJob job) =>
        new(Held(job)) { Points = [.. Enum.GetValues<SchedulingPoint>().Select(_ => new PointCount(0, 50, 50))] };

    private static TestOutcome Failing(TestJob job) => Passing(job) with { Record = Failed(job), Failure = "Assert" };

    private static SuiteRequest RequestFor(FakeWorkers workers, long seed, int runs) =>
        new(workers.Application.Request, new ScheduleOptions(), seed, runs, workers.Root) { ShrinkTime = TimeSpan.FromHours(1) };

    private Func<TestJob, FakeWorkerState, TestOutcome> InterruptedAt(long seed) => (job, _) =>
    {
        if (job.Seed == seed)
        {
            _ctrlC.Cancel();
        }

        return Passing(job);
    };

    private async Task<IReadOnlyList<TestVerdict>> Suite()
    {
        var search = new SuiteSearch(_project, RequestFor(_project, 1, 30), (_, _) => { }, _ctrlC.Token);
        await search.Run(_ => true);
        Assert.Equal(0, _project.Running);
        return search.Verdicts;
    }

    private async Task<IReadOnlyList<TestRecord>> Method(long seed, int runs, SearchEnd end = SearchEnd.AtFirstFailure)
    {
        var request = RequestFor(_method, seed, runs) with { PlainSeed = 1, End = end };
        var search = new MethodSearch(_method, request, new FakeSearchView(), _ctrlC.Token);
        await search.Run(spread: null);
        Assert.Equal(0, _method.Running);
        return search.Records;
    }
}
