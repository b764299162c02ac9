using ActorLab.Lab;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <content>What follows a failure: ruling out static state, shrinking, explaining, and keeping its report.</content>
internal sealed partial class TestSearch
{
    /// <summary>A shrunk schedule is tried with this many other random numbers.</summary>
    private const int OtherSeeds = 4;

    /// <summary>If one schedule does not shrink to a few departures, another may. This many are tried.</summary>
    private const int MaxShrunk = 3;

    /// <summary>Loading the program for a run takes seconds, so a test that needs that gets at most this many.</summary>
    private const int AfreshRuns = 20;

    private async Task<TestVerdict?> AlwaysFailing(Run plain)
    {
        if (plain.Outcome.Test?.Missed is { } missed)
        {
            return Verdict(TestStatus.NotSimulated, missed) with { Details = [plain.Outcome.Record.Sentence] };
        }

        if ((await Do(Worker, plain.Job with { BeginsToday = true }).ConfigureAwait(false)).Passes)
        {
            var date = $"It passes only with today's date, and a simulation begins in {World.Epoch.Year}.";
            return Verdict(TestStatus.NotSimulated, date) with { Details = [plain.Outcome.Record.Sentence] };
        }

        witness.Renew();
        var verdict = Verdict(TestStatus.AlwaysFailing, plain.Outcome.Record.Sentence) with
        {
            Details = ["If dotnet test passes it, it relies on another test, or on what a simulated machine lacks."],
        };
        return await Confirm(plain.Job, verdict).ConfigureAwait(false);
    }

    /// <summary>Shrinks the run that ends otherwise than the plain one with the fewest departures.</summary>
    private async Task<TestVerdict?> Flaky(Run plain)
    {
        Worker.RenewIfDamaged();
        var again = await Do(Worker, plain.Job with { KeepsSteps = true }).ConfigureAwait(false);
        if (again.Passes != plain.Passes)
        {
            return await KeepsStaticState(plain, again).ConfigureAwait(false);
        }

        using var over = new CancellationTokenSource(request.ShrinkTime);
        var others = _runs.Where(run => plain.Passes ? run.Fails : run.Passes).OrderBy(run => run.Outcome.Test!.DepartureCount).ToList();
        foreach (var other in others.Take(MaxShrunk).TakeWhile(_ => !over.IsCancellationRequested))
        {
            if (await Explain(other, plain.Passes, over.Token).ConfigureAwait(false) is var (why, schedule))
            {
                var verdict = Verdict(TestStatus.Flaky, why.Sentence) with { Cause = why.Cause, Details = why.Details };
                return await Confirm(plain.Passes ? schedule : plain.Job, verdict).ConfigureAwait(false);
            }
        }

        var failing = plain.Passes ? others[0].Job : plain.Job;
        var sentence = $"It fails under seed {failing.Seed}, and that schedule was not shrunk to a few steps.";
        return await Confirm(failing, Verdict(TestStatus.Flaky, sentence)).ConfigureAwait(false);
    }

    /// <returns>Null if the run's schedule does not shrink to a few departures in time.</returns>
    private async Task<(Explanation Why, SimulationJob Schedule)?> Explain(Run other, bool plainPasses, CancellationToken over)
    {
        var seed = other.Job.Seed;
        bool EndsAlike(SimulationOutcome outcome) =>
            outcome.Record.Verdict == other.Outcome.Record.Verdict && outcome.Test?.Failure == other.Outcome.Test!.Failure;
        Task<SimulationOutcome> Try(Departure[] departures, bool isTold) =>
            Worker.Do(_schedules.With(seed, departures) with { IsTold = isTold });

        var whole = await Worker.Do(other.Job with { ReportsDepartures = true }).ConfigureAwait(false);
        var shrinker = new ScheduleShrinker(whole.Test?.Departures ?? [], Try, EndsAlike);
        await shrinker.Shrink(over).ConfigureAwait(false);
        var shrunk = shrinker.IsMinimal ? await Try(shrinker.Smallest, isTold: true).ConfigureAwait(false) : null;
        if (shrunk is null || !EndsAlike(shrunk))
        {
            return null;
        }

        var nearest = await Try(shrinker.Nearest, isTold: true).ConfigureAwait(false);
        var why = Explanation.Of(shrunk.Test!, nearest.Test ?? new(), plainPasses);
        for (var trial = 1; trial <= OtherSeeds && why.Cause != Explanation.Chance; trial++)
        {
            var outcome = await Worker.Do(_schedules.With(seed + trial, shrinker.Smallest)).ConfigureAwait(false);
            if (outcome.Record.Verdict != other.Outcome.Record.Verdict)
            {
                why = why with { Details = [.. why.Details, "It also depends on random numbers or hash codes."] };
                break;
            }
        }

        return (why, _schedules.With(seed, shrinker.Smallest));
    }

    /// <summary>The plain schedule has ended in two ways in one process, so its runs do not start from the same state.</summary>
    private async Task<TestVerdict?> KeepsStaticState(Run first, Run later)
    {
        if (_schedules.LoadsAfresh || later.IsUndecided)
        {
            const string differs = "One schedule has ended in two ways, so something outside the simulation affects it.";
            string[] endings = [first.Outcome.Record.Sentence, later.Outcome.Record.Sentence];
            return Verdict(TestStatus.NotSimulated, differs) with { Details = endings };
        }

        if (first.Fails && Worker.HasRunOthers)
        {
            return null;
        }

        _schedules.LoadsAfresh = true;
        _wanted = Math.Min(_wanted, AfreshRuns);
        var verdict = await Search().ConfigureAwait(false);
        RenewAll();
        var fields = later.Outcome.ChangedFields is [_, ..] changed ? $" in {string.Join(", ", changed.Take(4))}" : "";
        var remark = $"It keeps static state{fields} from run to run, so it got only a few schedules, each in a newly loaded program.";
        return verdict is null ? null : verdict with { Details = [.. verdict.Details, remark] };
    }

    /// <summary>Has the witness run a failure again, as its replay will, and keeps the report of that run.</summary>
    /// <returns>Null if it does not fail there.</returns>
    private async Task<TestVerdict?> Confirm(SimulationJob job, TestVerdict verdict)
    {
        var isFlaky = verdict.Status == TestStatus.Flaky;
        if (isFlaky)
        {
            await witness.Do(_schedules.Plain).ConfigureAwait(false); // static constructors run once, and would shift the steps
        }

        var folder = TestFolder.For(request.Root, Secrets.Shorten(test.Name, 100), job.Seed);
        var command = $"lab replay {ShellWord.Of(TestWords.Shown(Path.Combine(folder, StormFile.Name)))}";
        string[] why = isFlaky ? [verdict.Sentence, .. verdict.Details] : [];
        var record = (await witness.Do(job with { Folder = folder, Command = command, Why = why }).ConfigureAwait(false)).Record;
        if (record.Verdict != RunVerdict.Broken)
        {
            if (record.Folder is not null)
            {
                Directory.Delete(folder, recursive: true);
            }

            return null;
        }

        var app = request.App with { Test = test.Name, LoadsAfresh = job.LoadsAfresh };
        return verdict with
        {
            Details = isFlaky ? [.. verdict.Details, record.Sentence] : verdict.Details,
            Folder = record.Folder,
            Replay = record.Folder is null ? null : StormFile.Save(record, app, null, null, request.Options, job.FirstCome),
        };
    }
}
