using System.Diagnostics;
using ActorLab.Agent;
using ActorLab.Core;
using ActorLab.Lab;

namespace ActorLab.Applications;

/// <summary>Runs one test under its schedules, and says whether it is stable.</summary>
/// <param name="request">What was asked for.</param>
/// <param name="test">The test.</param>
/// <param name="workers">They share its schedules. The first does all else.</param>
/// <param name="witness">Runs each failure again, in a process that has not run the search.</param>
internal sealed partial class TestSearch(SuiteRequest request, ListedTest test, IReadOnlyList<SuiteWorker> workers, SuiteWorker witness)
{
    /// <summary>A test that fails under this many schedules, and passes under none, always fails.</summary>
    private const int HopelessRuns = 20;

    /// <summary>For this many schedules, a stable test gets one more with a longer stall.</summary>
    private const int RunsPerProbe = 5;

    private static readonly TimeSpan[] LongStalls =
        [.. new[] { 8_000, 4_000, 2_000, 1_000, 500, 250, 100, 50 }.Select(millis => TimeSpan.FromMilliseconds(millis))];

    private readonly TestSchedules _schedules = new(request, test.Name);
    private readonly List<Run> _runs = [];
    private int _wanted = request.Runs;

    private SuiteWorker Worker => workers[0];

    public async Task<TestVerdict> Judge()
    {
        var watch = Stopwatch.StartNew();
        var verdict = await Search().ConfigureAwait(false);
        if (verdict is null && workers.Any(worker => worker.HasRunOthers))
        {
            var failure = _runs.Find(run => run.Fails)!.Outcome.Record.Sentence;
            RenewAll();
            verdict = await Search().ConfigureAwait(false);
            verdict = verdict?.Status != TestStatus.Stable ? verdict : verdict with
            {
                Details = ["It failed after other tests had run in its process, so one of them leaves static state.", failure],
            };
        }

        verdict ??= Verdict(
            TestStatus.NotSimulated,
            $"It failed, but not when the same schedule ran in another process. {_runs.Find(run => run.Fails)!.Outcome.Record.Sentence}");
        return verdict with { Seconds = Math.Round(watch.Elapsed.TotalSeconds, 3) };
    }

    /// <returns>Null if it has failed, and the failure was not confirmed.</returns>
    private async Task<TestVerdict?> Search()
    {
        _runs.Clear();
        var plain = await Do(Worker, _schedules.Plain).ConfigureAwait(false);
        if (plain.Outcome.Test?.SkipReason is { } reason)
        {
            return new(test.Name, test.Class, TestStatus.Skipped, SafeText.Shorten(reason.ReplaceLineEndings(" "), 300));
        }

        _runs.Add(plain);
        if (plain.IsUndecided)
        {
            return NotSimulated(plain);
        }

        _schedules.Follow(plain.Outcome.Test!);
        await RunUpTo(plain.Fails ? HopelessRuns : _wanted).ConfigureAwait(false);
        await RunUpTo(_runs.TrueForAll(run => run.Fails) ? 0 : _wanted).ConfigureAwait(false);
        if (_runs.Exists(run => run.Fails) && _runs.Exists(run => run.Passes))
        {
            return await Flaky(plain).ConfigureAwait(false);
        }

        return _runs.Find(run => run.IsUndecided) is { } undecided
            ? NotSimulated(undecided)
            : await (plain.Passes ? Stable() : AlwaysFailing(plain)).ConfigureAwait(false);
    }

    /// <summary>It stops after a run without a verdict, which may have cost its process.</summary>
    private async Task RunUpTo(int count)
    {
        var next = _runs.Count - 1;
        var isOver = _runs.Exists(run => run.IsUndecided);
        var shares = await Task.WhenAll(workers.Select(async worker =>
        {
            var share = new List<Run>();
            while (!Volatile.Read(ref isOver) && Interlocked.Increment(ref next) is var number && number < count)
            {
                share.Add(await Do(worker, _schedules.Draw(number)).ConfigureAwait(false));
                Interlocked.CompareExchange(ref isOver, share[^1].IsUndecided, false);
            }

            return share;
        })).ConfigureAwait(false);
        _runs.AddRange(shares.SelectMany(share => share).OrderBy(run => run.Job.Seed));
    }

    /// <summary>Each probe stalls another step, for the longest time that all earlier ones have passed.</summary>
    private async Task<TestVerdict?> Stable()
    {
        var stalls = new Queue<TimeSpan>(LongStalls.Where(stall => stall > request.MaxStall).Append(request.MaxStall));
        var probes = _wanted / RunsPerProbe;
        for (var probe = 0; probe < probes;)
        {
            var run = await Do(Worker, _schedules.Probe(probe, stalls.Peek())).ConfigureAwait(false);
            if (run.Passes)
            {
                probe++;
            }
            else if (stalls.Count > 1)
            {
                stalls.Dequeue();
            }
            else
            {
                _runs.Add(run);
                return run.Fails ? await Flaky(_runs[0]).ConfigureAwait(false) : NotSimulated(run);
            }
        }

        return Verdict(TestStatus.Stable, $"It passed under {Counted.Of(_runs.Count, "schedule")}.") with
        {
            SurvivesSeconds = probes == 0 ? null : stalls.Peek().TotalSeconds,
        };
    }

    private TestVerdict NotSimulated(Run run) => Verdict(
        TestStatus.NotSimulated,
        (run == _runs[0] ? "" : $"Under seed {run.Job.Seed}: ")
            + (run.Outcome.Test?.SkipReason is null ? run.Outcome.Record.Sentence : "It is skipped only under some schedules."));

    private TestVerdict Verdict(TestStatus status, string sentence) =>
        new(test.Name, test.Class, status, sentence) { Schedules = _runs.Count, Failures = _runs.Count(run => run.Fails) };

    private void RenewAll()
    {
        foreach (var worker in workers)
        {
            worker.Renew();
        }
    }

    private static async Task<Run> Do(SuiteWorker worker, SimulationJob job) => new(job, await worker.Do(job).ConfigureAwait(false));

    private sealed record Run(SimulationJob Job, SimulationOutcome Outcome)
    {
        public bool Passes => Outcome.Record.Verdict == RunVerdict.Holds;

        public bool Fails => Outcome.Record.Verdict == RunVerdict.Broken;

        public bool IsUndecided => !Passes && !Fails;
    }
}
