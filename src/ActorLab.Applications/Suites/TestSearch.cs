using System.Diagnostics;
using ActorLab.Agent;
using ActorLab.Core;
using ActorLab.Lab;
using ActorLab.Seeded;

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

    /// <summary>A test with fewer schedules than this gets no probes.</summary>
    private const int MinProbedRuns = 5;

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
        if (!plain.EndsSearch)
        {
            _schedules.Follow(plain.Outcome.Test!);
            await RunUpTo(plain.Fails ? HopelessRuns : _wanted).ConfigureAwait(false);
            await RunUpTo(_runs.TrueForAll(run => run.Fails) ? 0 : _wanted).ConfigureAwait(false);
        }

        return await (_runs.TrueForAll(run => run.Passes) ? Stable() : Failed(plain)).ConfigureAwait(false);
    }

    /// <summary>Judges a test that has not passed every run. A failure counts for more than a run without a verdict.</summary>
    private async Task<TestVerdict?> Failed(Run plain)
    {
        if (_runs.Find(run => run.Crashes) is { } crashed)
        {
            return await Crashing(crashed).ConfigureAwait(false);
        }

        if (!_runs.Exists(run => run.Fails))
        {
            return NotSimulated(_runs.Find(run => run.IsUndecided)!);
        }

        return await (_runs.Exists(run => run.Passes) ? Flaky(plain) : AlwaysFailing(plain)).ConfigureAwait(false);
    }

    /// <summary>It stops after a run that may have cost its process.</summary>
    private async Task RunUpTo(int count)
    {
        var next = _runs.Count - 1;
        var isOver = _runs.Exists(run => run.EndsSearch);
        var shares = await Task.WhenAll(workers.Select(async worker =>
        {
            var share = new List<Run>();
            while (!Volatile.Read(ref isOver) && Interlocked.Increment(ref next) is var number && number < count)
            {
                share.Add(await Do(worker, _schedules.Draw(number)).ConfigureAwait(false));
                Interlocked.CompareExchange(ref isOver, share[^1].EndsSearch, false);
            }

            return share;
        })).ConfigureAwait(false);
        _runs.AddRange(shares.SelectMany(share => share).OrderBy(run => run.Job.Seed));
    }

    /// <summary>Each probe stalls another step, for the longest time that all earlier ones have passed.</summary>
    private async Task<TestVerdict?> Stable()
    {
        var stalls = new Queue<TimeSpan>(LongStalls.Where(stall => stall > request.MaxStall).Append(request.MaxStall));
        var isProbed = _wanted >= MinProbedRuns;
        foreach (var probe in _schedules.Probes(isProbed ? _wanted : 0))
        {
            if (await Probe(probe, stalls).ConfigureAwait(false) is { } run)
            {
                _runs.Add(run);
                return await Failed(_runs[0]).ConfigureAwait(false);
            }
        }

        var isMeasured = isProbed && _schedules.CoversLimits(_wanted);
        var untried = isProbed && !isMeasured ? " It has too many sleeps and time limits to stall the work of each: raise --runs." : "";
        var skips = _runs.Count(run => run.IsSkipped);
        var skipped = skips == 0 ? "" : $", and skipped itself under {skips:N0}";
        return Verdict(TestStatus.Stable, $"It passed under {Counted.Of(_runs.Count - skips, "schedule")}{skipped}.{untried}") with
        {
            SurvivesSeconds = isMeasured ? stalls.Peek().TotalSeconds : null,
        };
    }

    /// <summary>Shortens a stall until the test passes it, and takes the times that it does not survive out of the queue.</summary>
    /// <returns>The run, if the test does not even pass a stall that its schedules may have.</returns>
    private async Task<Run?> Probe(Delay probe, Queue<TimeSpan> stalls)
    {
        while (true)
        {
            var stall = probe.Stall < stalls.Peek() ? probe.Stall : stalls.Peek();
            var run = await Do(Worker, _schedules.With(probe with { Stall = stall })).ConfigureAwait(false);
            if (run.Passes || stall <= request.MaxStall)
            {
                return run.Passes ? null : run;
            }

            while (stalls.Peek() >= stall)
            {
                stalls.Dequeue();
            }
        }
    }

    private TestVerdict NotSimulated(Run run) =>
        Verdict(TestStatus.NotSimulated, (run == _runs[0] ? "" : $"Under seed {run.Job.Seed}: ") + run.Outcome.Record.Sentence);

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
        /// <summary>A test that skips itself under some schedules, by an assumption for example, is as green as one that passes.</summary>
        public bool Passes => Outcome.Record.Verdict == RunVerdict.Holds || IsSkipped;

        public bool IsSkipped => Outcome.Test?.SkipReason is not null;

        public bool Fails => Outcome.Record.Verdict == RunVerdict.Broken;

        public bool IsUndecided => !Passes && !Fails;

        public bool Crashes => Fails && Outcome.Test is null;

        public bool EndsSearch => IsUndecided || Crashes;
    }
}
