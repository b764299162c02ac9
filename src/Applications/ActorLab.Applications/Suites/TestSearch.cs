using System.Diagnostics;
using ActorLab.Agent;
using ActorLab.Core;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>Runs one test under its schedules, and says whether it is stable. <c>--tests</c> and <c>--test</c> both use it.</summary>
internal sealed partial class TestSearch(SuiteRequest request, ListedTest test, TestTeam team, CancellationToken stopped)
{
    /// <summary>A test that fails under this many schedules, and passes under none, always fails.</summary>
    private const int HopelessRuns = 20;

    /// <summary>A test with fewer schedules than this gets no probes.</summary>
    private const int MinProbedRuns = 5;

    /// <summary>A search that ends at a time gets the probes of this many schedules at most, because they come after that time.</summary>
    private const int MaxProbedRunsAfterTime = 100;

    private static readonly TimeSpan[] LongStalls =
        [.. new[] { 8_000, 4_000, 2_000, 1_000, 500, 250, 100, 50 }.Select(millis => TimeSpan.FromMilliseconds(millis))];

    private readonly TestSchedules _schedules = new(request, test.Name);
    private TestTrials? _trials;

    /// <summary>The runs so far. A search that starts over, in new workers, forgets its earlier ones.</summary>
    public IEnumerable<Trial> Trials => _trials?.All ?? [];

    private SuiteWorker Worker => team.Workers[0];

    private TimeSpan MaxStall => request.Schedules.MaxStall;

    public async Task<TestVerdict> Judge()
    {
        var watch = Stopwatch.StartNew();
        var verdict = await Search().ConfigureAwait(false);
        if (verdict is null && team.Workers.Any(worker => worker.HasRunOthers))
        {
            var failure = FirstFailure();
            RenewAll();
            verdict = await Search().ConfigureAwait(false);
            if (verdict?.Status == TestStatus.Stable)
            {
                const string remark = "It failed after other tests in its worker, so one of them changes a setting of .NET itself.";
                verdict = verdict with { Details = [remark, failure] };
            }
        }

        verdict ??= Verdict(TestStatus.NotSimulated, $"It failed, but not when the same schedule ran in another process. {FirstFailure()}");
        return verdict with { Seconds = Math.Round(watch.Elapsed.TotalSeconds, 3) };
    }

    /// <returns>Null if the test has failed, and the failure was not confirmed.</returns>
    private async Task<TestVerdict?> Search()
    {
        var plain = await Worker.Try(_schedules.Plain).ConfigureAwait(false);
        if (plain.Outcome.SkipReason is { } reason)
        {
            return new(test.Name, test.Class, TestStatus.Skipped, SafeText.Shorten(reason.ReplaceLineEndings(" "), 300));
        }

        var trials = _trials = new TestTrials(plain, request, _schedules, team);
        _schedules.Follow(plain.Outcome);
        if (plain.Fails)
        {
            await trials.RunUpTo(HopelessRuns, stopped).ConfigureAwait(false);
        }

        if (trials.Passes > 0 || request.End == SearchEnd.Never)
        {
            await trials.RunUpTo(request.Runs, stopped).ConfigureAwait(false);
        }

        return await (trials.Passes == trials.Count ? Stable(trials) : Failed(trials)).ConfigureAwait(false);
    }

    /// <summary>Each probe stalls another step, for the longest time that all earlier ones have passed.</summary>
    private async Task<TestVerdict?> Stable(TestTrials trials)
    {
        var stalls = new Queue<TimeSpan>(LongStalls.Where(stall => stall > MaxStall).Append(MaxStall));
        var runs = request.For is null ? request.Runs : Math.Min(trials.Count, MaxProbedRunsAfterTime);
        var isProbed = runs >= MinProbedRuns;
        foreach (var probe in _schedules.Probes(isProbed ? runs : 0))
        {
            if (await Probe(probe, stalls).ConfigureAwait(false) is { } notPassed)
            {
                trials.AddProbe(notPassed);
                return await Failed(trials).ConfigureAwait(false);
            }
        }

        var isMeasured = isProbed && _schedules.CoversLimits(runs);
        var untried = isProbed && !isMeasured ? " It has too many sleeps and time limits to stall the work of each: raise --runs." : "";
        var skips = trials.All.Count(trial => trial.IsSkipped);
        var skipped = skips == 0 ? "" : $", and skipped itself under {skips:N0}";
        return Verdict(TestStatus.Stable, $"It passed under {Counted.Of(trials.Count - skips, "schedule")}{skipped}.{untried}") with
        {
            SurvivesSeconds = isMeasured ? stalls.Peek().TotalSeconds : null,
        };
    }

    /// <summary>Shortens a stall until the test passes it, and takes the times that it does not survive out of the queue.</summary>
    /// <returns>The run, if the test does not even pass a stall that its schedules may have.</returns>
    private async Task<Trial?> Probe(Delay probe, Queue<TimeSpan> stalls)
    {
        while (true)
        {
            var stall = probe.Stall < stalls.Peek() ? probe.Stall : stalls.Peek();
            var trial = await Worker.Try(_schedules.With(probe with { Stall = stall })).ConfigureAwait(false);
            if (trial.Passes)
            {
                return null;
            }

            if (stall <= MaxStall)
            {
                return trial;
            }

            while (stalls.Peek() >= stall)
            {
                stalls.Dequeue();
            }
        }
    }

    private string FirstFailure() => Trials.First(trial => trial.Fails).Sentence;

    private TestVerdict Verdict(TestStatus status, string sentence) =>
        new(test.Name, test.Class, status, sentence) { Schedules = _trials!.Count, Failures = _trials.Failures };

    private void RenewAll()
    {
        foreach (var worker in team.Workers)
        {
            worker.Renew();
        }
    }
}
