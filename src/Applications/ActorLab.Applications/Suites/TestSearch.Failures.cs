using ActorLab.Checking;
using ActorLab.Controller;
using ActorLab.Seeded;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <content>What follows a failure: shrinking, explaining, and keeping its report.</content>
internal sealed partial class TestSearch
{
    /// <summary>A shrunk schedule is tried with this many other random numbers.</summary>
    private const int OtherSeeds = 4;

    /// <summary>If one schedule does not shrink to a few departures, another may. This many are tried.</summary>
    private const int MaxShrunk = 3;

    /// <summary>Judges a test that has not passed every run. A failure counts for more than a run without a verdict.</summary>
    private async Task<TestVerdict?> Failed(TestTrials trials)
    {
        if (trials.All.FirstOrDefault(trial => trial.Outcome.HasCrashed) is { } crashed)
        {
            return await Crashing(crashed, trials).ConfigureAwait(false);
        }

        if (trials.Failures == 0)
        {
            var undecided = trials.All.First(trial => trial.IsUndecided);
            var seed = ReferenceEquals(undecided, trials.Plain) ? "" : $"Under seed {undecided.Job.Seed}: ";
            return Verdict(TestStatus.NotSimulated, seed + undecided.Sentence);
        }

        return await (trials.Passes > 0 ? Flaky(trials) : AlwaysFailing(trials.All.First(trial => trial.Fails))).ConfigureAwait(false);
    }

    /// <summary>A crash costs a process and leaves no steps, so it is only confirmed, and not shrunk.</summary>
    /// <returns>Null if the test does not crash in a process of its own.</returns>
    private async Task<TestVerdict?> Crashing(Trial crashed, TestTrials trials)
    {
        team.Witness.Renew();
        var again = await team.Witness.Do(crashed.Job).ConfigureAwait(false);
        if (!again.HasCrashed)
        {
            return null;
        }

        var status = trials.Passes > 0 ? TestStatus.Flaky : TestStatus.AlwaysFailing;
        return Verdict(status, crashed.Sentence) with { Confirmed = again.Record };
    }

    private async Task<TestVerdict?> AlwaysFailing(Trial failed)
    {
        if (failed.Outcome.Lacked is { } lacked)
        {
            return Verdict(TestStatus.NotSimulated, lacked) with { Details = [failed.Sentence] };
        }

        if ((await Worker.Try(failed.Job with { BeginsToday = true }).ConfigureAwait(false)).Passes)
        {
            var date = $"It passes only with today's date, and a simulation begins in {World.Epoch.Year}.";
            return Verdict(TestStatus.NotSimulated, date) with { Details = [failed.Sentence] };
        }

        team.Witness.Renew();
        var verdict = Verdict(TestStatus.AlwaysFailing, failed.Sentence) with
        {
            Details = ["If dotnet test passes it, it relies on another test, or on what a simulated machine lacks."],
        };
        return await Confirm(failed.Job, verdict).ConfigureAwait(false);
    }

    /// <summary>Shrinks the least reordered run with another result than the plain one.</summary>
    private async Task<TestVerdict?> Flaky(TestTrials trials)
    {
        var plain = trials.Plain;
        Worker.RenewIfDamaged();
        var again = await Worker.Try(plain.Job).ConfigureAwait(false);
        if (again.Passes != plain.Passes)
        {
            // Another test may have changed a static field of .NET itself. Then the search starts over in a new process.
            const string differs = "One schedule has ended in two ways, so something outside the simulation affects it.";
            return plain.Fails && Worker.HasRunOthers && !again.IsUndecided
                ? null
                : Verdict(TestStatus.NotSimulated, differs) with { Details = [plain.Sentence, again.Sentence] };
        }

        using var over = new CancellationTokenSource(request.ShrinkTime);
        var others = trials.All.Where(one => plain.Passes ? one.Fails : one.Passes).OrderBy(one => one.Outcome.DepartureCount).ToList();
        foreach (var other in others.Take(MaxShrunk).TakeWhile(_ => request.ShrinkTime > TimeSpan.Zero && !over.IsCancellationRequested))
        {
            if (await Explain(other, plain.Passes, over.Token).ConfigureAwait(false) is var (why, schedule))
            {
                var verdict = Verdict(TestStatus.Flaky, why.Sentence) with { Cause = why.Cause, Details = why.Details };
                return await Confirm(plain.Passes ? schedule : plain.Job, verdict).ConfigureAwait(false);
            }
        }

        var failing = plain.Fails ? plain.Job : trials.All.Where(one => one.Fails).MinBy(one => one.Outcome.DepartureCount)!.Job;
        var sentence = $"It fails under seed {failing.Seed}, and that schedule was not shrunk to a few steps.";
        return await Confirm(failing, Verdict(TestStatus.Flaky, sentence)).ConfigureAwait(false);
    }

    /// <returns>Null if the run's schedule does not shrink to a few departures in time.</returns>
    private async Task<(Explanation Why, TestJob Schedule)?> Explain(Trial other, bool plainPasses, CancellationToken over)
    {
        var seed = other.Job.Seed;
        var verdict = other.Outcome.Record.Verdict;
        var whole = await Worker.Do(other.Job with { ReportsDepartures = true }).ConfigureAwait(false);
        var shrinker = new ScheduleShrinker(whole.Departures, Try, EndsAlike);
        await shrinker.Shrink(over).ConfigureAwait(false);
        var shrunk = shrinker.IsMinimal ? await Try(shrinker.Smallest, recordsTrace: true).ConfigureAwait(false) : null;
        if (shrunk is null || !EndsAlike(shrunk))
        {
            return null;
        }

        var nearest = await Try(shrinker.Nearest, recordsTrace: true).ConfigureAwait(false);
        var why = Explanation.Of(shrunk, nearest, plainPasses);
        for (var trial = 1; trial <= OtherSeeds && why.Cause != Explanation.Chance; trial++)
        {
            var outcome = await Worker.Do(_schedules.With(seed + trial, shrinker.Smallest)).ConfigureAwait(false);
            if (outcome.Record.Verdict != verdict)
            {
                why = why with { Details = [.. why.Details, "It also depends on random numbers or hash codes."] };
                break;
            }
        }

        return (why, _schedules.With(seed, shrinker.Smallest));

        bool EndsAlike(TestOutcome outcome) => outcome.Record.Verdict == verdict && outcome.Failure == whole.Failure;

        Task<TestOutcome> Try(Departure[] departures, bool recordsTrace)
        {
            var job = _schedules.With(seed, departures);
            return Worker.Do(job with { Scheduling = job.Scheduling with { RecordsTrace = recordsTrace } });
        }
    }

    /// <summary>Has the witness run a failure again, as its replay will, and keeps the report of that run.</summary>
    /// <returns>Null if the test does not fail there.</returns>
    private async Task<TestVerdict?> Confirm(TestJob job, TestVerdict verdict)
    {
        var isFlaky = verdict.Status == TestStatus.Flaky;
        var folder = TestFolder.For(request.Root, Secrets.Shorten(test.Name, 100), job.Seed);
        var report = new ReportOrder(folder, StormFile.CommandIn(folder)) { Why = isFlaky ? [verdict.Sentence, .. verdict.Details] : [] };

        // A test that always fails must do so in the first run of a process too, or else what it left in .NET is to blame.
        var record = (await team.Witness.Do(job with { Report = report, NeedsWarmUp = isFlaky }).ConfigureAwait(false)).Record;
        if (record.Verdict != VerdictKind.Violated)
        {
            if (record.Folder is not null)
            {
                Directory.Delete(folder, recursive: true);
            }

            return null;
        }

        var replay = record.Folder is null ? null : StormFile.Save(record, request.App, job);
        return verdict with
        {
            Details = isFlaky ? [.. verdict.Details, record.Sentence] : verdict.Details,
            Confirmed = record with { Replay = replay },
        };
    }
}
