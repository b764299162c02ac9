using System.Diagnostics;
using ActorLab.Checking;
using ActorLab.Controller;

namespace ActorLab.Applications;

/// <summary>
/// The <see cref="TestSearch"/> of one test, with its result as a record for each seed. <c>--test</c> and replays show it in that form.
/// </summary>
public sealed class MethodSearch(IWorkerSource source, SuiteRequest request, ISearchView view, CancellationToken stopped) : ISeedSearch
{
    private readonly SortedDictionary<long, TestRecord> _records = [];
    private readonly SearchCoverage _coverage = new();
    private readonly RepeatCheck _repeats = new(source.Logs);
    private readonly Stopwatch _watch = new();
    private TestSearch? _search;
    private TestVerdict? _verdict;

    /// <summary>The run that is shown in full: the one that did not hold, or the only one. Null if many held.</summary>
    private TestRecord? _shown;

    public IReadOnlyList<TestRecord> Records => [.. _records.Values];

    private string Name => source.Application.Name;

    public async Task Run(ShareWork? spread)
    {
        _watch.Start();
        var trouble = await SimulationTrouble.Of(() => Search(spread), stopped).ConfigureAwait(false);
        CollectRecords(trouble);
        Show();
        if (trouble is not null)
        {
            throw new Console.CommandFailed(trouble);
        }
    }

    private async Task Search(ShareWork? spread)
    {
        var workers = Enumerable.Range(0, Math.Min(request.Threads, request.Runs)).Select(_ => new SuiteWorker(source, stopped)).ToList();
        using var witness = new SuiteWorker(source, stopped);
        try
        {
            var team = new TestTeam(source, workers, witness)
            {
                Spread = spread,
                Repeats = request.App.Subject is Subject.Tests { Source: TestSource.Method } ? _repeats : null,
                Progress = done => view.Progress(done, request.For is null ? Math.Max(done, request.Runs) : null, 0, _watch.Elapsed),
            };
            workers.ElementAtOrDefault(1)?.Start();
            var test = (await workers[0].ListTests().ConfigureAwait(false)).Find(one => one.Name == Name)
                ?? throw new Console.BadInput($"{request.App.Apps[0]} has no test called {Name}.");
            _search = new TestSearch(request, test, team, stopped);
            _verdict = await _search.Judge().ConfigureAwait(false);
            var first = _search.Trials.FirstOrDefault(trial => trial.Job.Seed == request.Seed);
            if (request.Runs == 1 && _verdict.Status == TestStatus.Stable && first is { IsSkipped: false })
            {
                _shown = await Report(first, workers[0]).ConfigureAwait(false);
            }
        }
        finally
        {
            foreach (var worker in workers)
            {
                worker.Dispose();
            }
        }
    }

    /// <summary>A search of one seed gets a report even if it holds.</summary>
    private async Task<TestRecord> Report(Trial held, SuiteWorker worker)
    {
        var report = new ReportOrder(FolderFor(held.Job.Seed), request.CommandFor(held.Job.Seed));
        var again = (await worker.Do(held.Job with { Report = report }).ConfigureAwait(false)).Record;
        if (again.Verdict == VerdictKind.Holds)
        {
            return again;
        }

        var why = $"It passed, but not when the same schedule ran again ({again.Sentence}). {Repeatability.UsualCauses}";
        return Repeatability.Undecided(again, why);
    }

    private void CollectRecords(string? trouble)
    {
        // A failed probe comes last, and takes the place of the plain run, whose seed it has.
        foreach (var trial in _search?.Trials ?? [])
        {
            _records[trial.Job.Seed] = _coverage.Add(RecordOf(trial)) with { Command = request.CommandFor(trial.Job.Seed) };
        }

        if (_verdict?.Status == TestStatus.Skipped)
        {
            _shown = TestRecord.NotMade(Name, request.Seed, request.CommandFor(request.Seed), $"It is skipped: {_verdict.Sentence}");
        }

        _shown ??= _verdict?.Confirmed ?? _records.Values.FirstOrDefault(record => record.Verdict != VerdictKind.Holds);
        if (_shown is null && trouble is not null)
        {
            var seed = request.Seed + _records.Keys.Count(IsAsked);
            _shown = TestRecord.NotMade(Name, seed, request.CommandFor(seed), trouble);
        }

        // The search makes some runs for its own sake: the plain one, and those that tell a flaky test from one that always fails.
        var keepsFailures = request.End == SearchEnd.Never;
        foreach (var record in Records.Where(one => !IsAsked(one.Seed) || (one.Verdict != VerdictKind.Holds && !keepsFailures)))
        {
            _records.Remove(record.Seed);
        }

        if (_shown is { Verdict: VerdictKind.Undecided })
        {
            _shown = source.Logs.Keep(_shown, FolderFor(_shown.Seed));
        }

        if (_shown is not null)
        {
            _records[_shown.Seed] = _shown;
        }
    }

    /// <summary>A failure counts only if the search has confirmed one, and has not put it down to the simulation.</summary>
    private TestRecord RecordOf(Trial trial)
    {
        var record = trial.Outcome.Record;
        if (trial.IsSkipped)
        {
            return record with { Verdict = VerdictKind.Holds }; // it has passed the plain run, and an assumption excludes this one
        }

        if (record.Verdict != VerdictKind.Violated || _verdict?.Verdict == VerdictKind.Violated)
        {
            return record;
        }

        var unconfirmed = Repeatability.Unconfirmed(record);
        return _verdict is null ? unconfirmed : unconfirmed with { Sentence = string.Join(' ', [_verdict.Sentence, .. _verdict.Details]) };
    }

    private void Show()
    {
        if (request.Runs > 1)
        {
            var wanted = _watch.Elapsed >= request.For ? _records.Count : request.Runs;
            view.ShowSum(Records, wanted, _repeats.Repeated, _coverage, _watch.Elapsed);
        }

        if (_shown is not null)
        {
            view.Show(_shown);
        }

        IEnumerable<string> remarks = _verdict switch
        {
            { Status: TestStatus.Flaky } => _verdict.Details.Prepend(_verdict.Sentence).Where(line => line != _shown?.Sentence),
            { Status: TestStatus.Stable } => _verdict.Details,
            _ => [],
        };
        foreach (var line in remarks)
        {
            view.Warn(line);
        }

        if (_shown is { Verdict: VerdictKind.Violated })
        {
            view.ShowStory(_shown);
            view.ShowReplay(_shown);
        }

        if (_shown is { Replay: not null })
        {
            TestFolder.WriteResult(_shown);
        }
    }

    private bool IsAsked(long seed) => (ulong)(seed - request.Seed) < (ulong)request.Runs;

    private string FolderFor(long seed) => TestFolder.For(request.Root, Name, seed);
}
