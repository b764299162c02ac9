using ActorLab.Checking;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>Runs a <c>run.json</c> again. If the code has changed since, it searches other schedules of the same run.</summary>
/// <param name="file">The run.</param>
/// <param name="pool">Workers for the application that the file names.</param>
/// <param name="root">The folder of all reports.</param>
/// <param name="command">The command that has asked for this, for the report.</param>
/// <param name="view">Shows the result.</param>
/// <param name="stopped">Ends the run that is under way.</param>
public sealed class KeptReplay(StormFile file, WorkerPool pool, string root, string command, ISearchView view, CancellationToken stopped)
{
    private const string Changed = "the application, its packages, .NET or the lab has changed since";

    private readonly ReportOrder _report = new(TestFolder.For(root, "replay", file.Seed), command);
    private readonly ScheduleOptions _schedules = new(file.Strategy, file.MaxStall);

    /// <param name="breakpoint">Null to run it to its end.</param>
    /// <param name="schedules">How many other schedules are tried if the steps have changed.</param>
    public Task<VerdictKind> Run(Breakpoint? breakpoint, int schedules) => file.App.Subject is Subject.Tests { Name: { } test }
        ? RunTest(test, breakpoint, schedules)
        : RunStorm(breakpoint, schedules);

    /// <summary>Runs a storm to its end once, for its story and its messages, and returns it as it stands at a time.</summary>
    public async Task<(StoppedRun Run, IReadOnlyList<StoryRow> Story)> StopAt(TimeSpan at)
    {
        var job = StormJob();
        var whole = await pool.DoFresh(job with { Inspection = Inspection.Messages }, stopped).ConfigureAwait(false);
        if (whole.Record.TraceHash != file.TraceHash)
        {
            view.Warn($"The steps are not those of the file: {Changed}.");
        }

        return (new StoppedRun(pool, job with { Report = null }, whole.Messages) { At = at }, whole.Rows);
    }

    private StormJob StormJob()
    {
        AppFaults.RequireSimulated(file.Storm!.Plan, pool.Source.Application);
        return file.ToJob() with { Report = _report };
    }

    private async Task<VerdictKind> RunStorm(Breakpoint? breakpoint, int schedules)
    {
        var job = breakpoint is null
            ? await FaultFreeTwin.AddTo(StormJob(), file.Storm, pool, stopped).ConfigureAwait(false)
            : StormJob() with { Breakpoint = breakpoint };
        StormOutcome? outcome = null;
        var record = await RecordOf(async () => outcome = await pool.DoFresh(job, stopped).ConfigureAwait(false)).ConfigureAwait(false);
        if (IsFinal(record, breakpoint))
        {
            if (outcome is not null && breakpoint is null)
            {
                await StagedRun.Add(outcome, job, pool, view, stopped).ConfigureAwait(false);
            }

            return Show(record);
        }

        view.Warn($"The faults and operations are the same, but not the steps (the file has {file.TraceHash}): {Changed}. "
            + $"So they get {Counted.Of(schedules, "schedule")}.");
        var request = new ClusterRequest(file.App, job.Options with { FixedStorm = file.Storm }, file.Seed, schedules, root)
        {
            Nodes = file.Nodes,
            Threads = Environment.ProcessorCount,
            Command = command,
        };
        return await SearchAgain(record, new SeedSearch(pool, request, view, stopped)).ConfigureAwait(false);
    }

    private async Task<VerdictKind> RunTest(string test, Breakpoint? breakpoint, int schedules)
    {
        var scheduling = _schedules.SchedulingOf(file.Seed) with { FirstCome = file.FirstCome };
        var job = new TestJob(file.Seed, test, scheduling) { Report = _report, Breakpoint = breakpoint, NeedsWarmUp = true };
        TestRecord record;
        using (var worker = pool.Source.Start(isDebugged: breakpoint is Breakpoint.Debug))
        {
            record = await RecordOf(async () => await worker.Do(job, stopped).ConfigureAwait(false)).ConfigureAwait(false);
        }

        if (record.Verdict == VerdictKind.Violated || IsFinal(record, breakpoint))
        {
            return Show(record);
        }

        view.Warn($"That schedule passes now. The code has changed, so the test gets {Counted.Of(schedules, "other schedule")}.");
        var request = new SuiteRequest(file.App, _schedules with { Strategy = null }, Seed: 1, schedules, root)
        {
            ShrinkTime = TimeSpan.FromMinutes(1),
            End = SearchEnd.Never,
            Command = command,
        };
        return await SearchAgain(record, new MethodSearch(pool.Source, request, view, stopped)).ConfigureAwait(false);
    }

    /// <summary>The record of the run. If it is undecided, or its worker dies, it gets the logs.</summary>
    private async Task<TestRecord> RecordOf(Func<Task<RunOutcome>> run)
    {
        var record = TestRecord.NotMade(pool.Source.Application.Name, file.Seed, command, "");
        var trouble = await SimulationTrouble.Of(async () => record = (await run().ConfigureAwait(false)).Record, stopped)
            .ConfigureAwait(false);
        return record.Verdict == VerdictKind.Undecided
            ? pool.Source.Logs.Keep(record with { Sentence = trouble ?? record.Sentence }, _report.Folder)
            : record;
    }

    /// <summary>Whether other schedules would add nothing: the run took the file's steps, or did not come to its end.</summary>
    private bool IsFinal(TestRecord record, Breakpoint? breakpoint) =>
        record.TraceHash == file.TraceHash || record is { Verdict: VerdictKind.Undecided, Judges.Count: 0 } || breakpoint is not null;

    private VerdictKind Show(TestRecord record)
    {
        view.Show(record);
        view.ShowStory(record);
        view.ShowReplay(record);
        HeldRuns.Prune([record]);
        return record.Verdict;
    }

    private async Task<VerdictKind> SearchAgain(TestRecord changed, ISeedSearch search)
    {
        if (changed.Folder is not null)
        {
            Directory.Delete(changed.Folder, recursive: true); // the search reports the schedule that matters
        }

        await search.Run(spread: null).ConfigureAwait(false);
        HeldRuns.Prune(search.Records);
        var verdicts = search.Records.Select(one => one.Verdict).ToList();
        var undecided = verdicts.Count(verdict => verdict == VerdictKind.Undecided);
        view.Warn(
            $"It fails under {verdicts.Count(verdict => verdict == VerdictKind.Violated)} of {Counted.Of(verdicts.Count, "schedule")}."
            + (undecided == 0 ? "" : $" It is undecided under {undecided}, for the reason above."));
        return verdicts.Worst();
    }
}
