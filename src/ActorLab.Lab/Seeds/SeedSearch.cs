using System.Collections.Concurrent;
using System.Diagnostics;
using ActorLab.Agent;
using ActorLab.Applications;

namespace ActorLab.Lab;

/// <summary>
/// One call of <c>lab simulate --app</c>: many seeds, and then the confirmation, shrinking and report of one that failed.
/// </summary>
internal sealed class SeedSearch(SeedPool pool, SeedRequest request, SeedView view, CancellationToken stopped)
{
    private readonly SortedDictionary<long, TestRecord> _records = [];
    private readonly ConcurrentDictionary<long, SeedOutcome> _failures = [];
    private readonly ConcurrentDictionary<long, TestRecord> _madeHere = [];
    private string? _doubt;

    /// <summary>In the order of their seeds.</summary>
    public IReadOnlyList<TestRecord> Records => [.. _records.Values];

    /// <param name="spread">Null to use only this machine.</param>
    /// <exception cref="Console.CommandFailed">It was cut short. What there is has been shown and kept.</exception>
    public async Task Run(SpreadLab? spread)
    {
        var trouble = await SimulateApp.TroubleOf(
            async () =>
            {
                await Search(spread).ConfigureAwait(false);
                await Explain().ConfigureAwait(false);
            },
            stopped).ConfigureAwait(false);
        if (trouble is not null)
        {
            KeepAfter(trouble);
            throw new Console.CommandFailed(trouble);
        }
    }

    private async Task Search(SpreadLab? spread)
    {
        using var enough = CancellationTokenSource.CreateLinkedTokenSource(stopped);
        var (watch, weather, build) = (Stopwatch.StartNew(), AgentJson.Write(request.Weather), spread is null ? "" : pool.Build);
        var work = new SpreadWork(
            request.Runs, SeedPool.MaxSeedsPerJob, (first, count) => new SpreadJob(App: new(build, weather, request.Seed + first, count)),
            (_, result) =>
            {
                var records = result.AppRuns!.Select(SeedOutcome.RecordIn).ToList();
                records.ForEach(record => _records[record.Seed] = record with { Command = request.CommandFor(record.Seed) });
                records.ForEach(record => _madeHere.TryRemove(record.Seed, out var _));
                view.Progress(_records.Count, request.Runs, watch.Elapsed);
                if (!request.GoesOn && records.Exists(record => record.Verdict != RunVerdict.Holds))
                {
                    enough.Cancel();
                }
            });

        // A run that is under way when another fails is finished, because its warm process is wanted for the shrinking.
        var here = new SpreadWorker(MachineIdentity.ConsoleName, Math.Min(request.Threads, request.Runs), async (job, over) =>
        {
            over.ThrowIfCancellationRequested();
            return new SpreadResult(null, null) { AppRuns = await pool.Do(job.App!, GoesOn, stopped).ConfigureAwait(false) };
        });
        try
        {
            await (spread?.Share(work, "run", here, enough.Token)
                ?? new WorkSharing(work, _ => { }).Run(_ => Task.FromResult<IReadOnlyList<SpreadWorker>>([here]), enough.Token))
                    .ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (stopped.IsCancellationRequested)
        {
            // The sum is shown all the same.
        }

        // The runs of a job that was interrupted count too.
        foreach (var (seed, record) in _madeHere.Where(_ => stopped.IsCancellationRequested))
        {
            _records[seed] = record with { Command = request.CommandFor(seed) };
        }

        _doubt = SearchDoubt.Of(Records, ProcessFaults.AreAsked(request.Weather.Faults, request.Weather.Plan));
        foreach (var record in _doubt is null ? [] : Records)
        {
            _records[record.Seed] = record with { Verdict = RunVerdict.Undecided, Sentence = _doubt! };
        }

        view.ShowSum(Records, request.Runs, pool.Repeated, watch.Elapsed);

        bool GoesOn(SeedOutcome outcome)
        {
            _madeHere[outcome.Record.Seed] = outcome.Record;
            if (outcome.Record.Verdict == RunVerdict.Broken && !(_failures.Count < 10 && _failures.TryAdd(outcome.Record.Seed, outcome)))
            {
                File.Delete(outcome.Steps!);
            }

            return (request.GoesOn || outcome.Record.Verdict == RunVerdict.Holds) && !enough.IsCancellationRequested;
        }
    }

    /// <summary>Gives the worst run a report, and a run of its own even if it holds.</summary>
    private async Task Explain()
    {
        await DoubtMovedStores().ConfigureAwait(false);
        var worst = Records.MaxBy(record => record.Verdict);
        if (worst is null || (worst.Verdict == RunVerdict.Holds && request.Runs > 1))
        {
            return;
        }

        if (worst.Verdict != RunVerdict.Broken)
        {
            // What escaped or does not repeat would only do so again.
            var isJudged = worst.Verdict == RunVerdict.Holds || (worst.Judges.Count > 0 && !worst.Sentence.StartsWith(Repeats.Name));
            var reported = isJudged ? (await pool.Do(Reported(worst.Seed), stopped).ConfigureAwait(false)).Record : worst;
            view.Show(_records[worst.Seed] = WithLogs(reported));
            return;
        }

        // Until one is confirmed, none counts: they may all come from what earlier runs left in a process.
        var failed = Records.Where(record => record.Verdict == RunVerdict.Broken).ToList();
        failed.ForEach(record => _records[record.Seed] = Repeats.Undecided(
            record,
            $"It failed ({record.Sentence}), but was not confirmed in a fresh process."));
        view.Remark($"seed {worst.Seed} fails; confirming it in a fresh process");
        var confirmed = await Confirm(_failures.GetValueOrDefault(worst.Seed) ?? new(worst.ToJson()), Reported(worst.Seed))
            .ConfigureAwait(false);
        failed.ForEach(record => _records[record.Seed] = confirmed.Record.Verdict == RunVerdict.Broken ? record : _records[record.Seed]);
        view.Show(_records[worst.Seed] = WithLogs(Kept(confirmed)));
        if (confirmed is { Storm: { } storm, Record: { Verdict: RunVerdict.Broken, Folder: not null } }
            && request.ShrinkTime > TimeSpan.Zero)
        {
            _records[worst.Seed] = await Shrink(_records[worst.Seed], Storm.Read(storm)).ConfigureAwait(false);
        }
        else
        {
            view.ShowStory(_records[worst.Seed]);
        }

        if (_records[worst.Seed].Folder is not null)
        {
            TestFolder.WriteResult(_records[worst.Seed]);
        }
    }

    /// <summary>A test whose store was moved may fail for that alone. A schedule under which it passes shows that it does not.</summary>
    private async Task DoubtMovedStores()
    {
        const int trials = 20;
        if (Records.Count == 0 || !Records.All(record => record.Sentence.Contains(LocalRun.MovedStores, StringComparison.Ordinal)))
        {
            return;
        }

        for (var trial = 1; trial <= trials; trial++)
        {
            var other = await pool.Do(new SeedJob(Records[^1].Seed + trial, request.Weather), stopped).ConfigureAwait(false);
            if (other.Record.Verdict == RunVerdict.Holds)
            {
                return;
            }
        }

        foreach (var record in Records)
        {
            var sentence = $"{record.Sentence} It fails under {trials} more schedules too: see whether it passes with dotnet test.";
            _records[record.Seed] = record with { Verdict = RunVerdict.Undecided, Failure = null, Sentence = sentence };
        }
    }

    /// <summary>Keeps what there is of a search that was cut short: the run that did not hold, or else the one under way.</summary>
    private void KeepAfter(string trouble)
    {
        var worst = Records.Where(record => record.Verdict != RunVerdict.Holds).MaxBy(record => record.Verdict);
        if (worst is null)
        {
            var seed = request.Seed + Records.TakeWhile((record, at) => record.Seed == request.Seed + at).Count();
            view.ShowKept(_records[seed] = WithLogs(TestRecord.NotMade(pool.Application.Name, seed, request.CommandFor(seed), trouble)));
        }
        else if (worst.Folder is null)
        {
            worst = WithLogs(worst);
            worst = _failures.TryGetValue(worst.Seed, out var failure) ? Kept(new(worst.ToJson()) { Storm = failure.Storm }) : worst;
            _records[worst.Seed] = worst;
            view.Warn($"Seed {worst.Seed}: {worst.Sentence}");
            view.ShowKept(worst);
            view.ShowStory(worst);
        }
        else
        {
            TestFolder.WriteResult(worst);
            view.ShowStory(worst);
        }
    }

    private TestRecord WithLogs(TestRecord record) =>
        record.Verdict == RunVerdict.Undecided ? pool.Logs.Keep(record, Reported(record.Seed).Folder!) : record;

    private SeedJob Reported(long seed) => new(seed, request.Weather)
    {
        Folder = TestFolder.For(request.Root, new TestRequest(pool.Application.Name, new Dictionary<string, string>(), seed, default)),
        Command = request.CommandFor(seed),
        Doubt = _doubt,
    };

    /// <summary>A replay is promised for a fresh process. If earlier runs left something behind, two fresh ones may still agree.</summary>
    private async Task<SeedOutcome> Confirm(SeedOutcome found, SeedJob job)
    {
        var fresh = await pool.DoFresh(job with { KeepsSteps = true }, stopped).ConfigureAwait(false);
        var difference = Repeats.Difference(found, fresh);
        if (difference is not null && fresh.Record.Verdict == RunVerdict.Broken)
        {
            view.Remark(difference);
            difference = Repeats.Difference(fresh, await pool.DoFresh(job with { Folder = null }, stopped).ConfigureAwait(false));
        }

        if (difference is not null && fresh.Record.Folder is { } folder)
        {
            Directory.Delete(folder, recursive: true);
        }

        return difference is null ? fresh : new(Repeats.Undecided(
            found.Record with { Command = job.Command }, $"A failure ({found.Record.Sentence}) was not confirmed. {difference}").ToJson());
    }

    private TestRecord Kept(SeedOutcome outcome) => outcome.Record.Folder is null ? outcome.Record : outcome.Record with
    {
        Replay = StormFile.Save(outcome.Record, request.App, request.Nodes, outcome.Storm, request.Weather.Recovery),
    };

    private async Task<TestRecord> Shrink(TestRecord whole, Storm storm)
    {
        using var over = CancellationTokenSource.CreateLinkedTokenSource(stopped);
        over.CancelAfter(request.ShrinkTime);
        SeedJob JobOf(Storm trial) => new(trial.Seed, request.Weather) { Storm = trial.ToJson() };
        var outcomes = new Dictionary<Storm, SeedOutcome>(ReferenceEqualityComparer.Instance);
        var shrinker = new StormShrinker(
            storm, whole, async trial => (outcomes[trial] = await pool.Do(JobOf(trial), stopped).ConfigureAwait(false)).Record,
            smaller => view.Progress($"shrinking: it fails with {SeedView.SizeOf(smaller)}"));
        var smallest = await shrinker.Shrink(over.Token).ConfigureAwait(false);
        var folder = Path.Combine(whole.Folder!, RedToShort.ShortFolder);
        var file = TestView.Shown(Path.Combine(folder, StormFile.Name));
        var job = JobOf(smallest) with { Folder = folder, Command = $"lab replay {ShellWord.Of(file)}" };
        if (!outcomes.TryGetValue(smallest, out var found)
            || Kept(await Confirm(found, job).ConfigureAwait(false)) is not { Verdict: RunVerdict.Broken, Folder: not null } shrunk)
        {
            view.ShowStory(whole);
            return whole;
        }

        view.ShowShrunk(storm, smallest, shrinker.IsMinimal, shrunk);
        return whole with
        {
            Shorter = new(smallest.CountFaults(), folder),
            Replay = shrunk.Replay,
            Simulation = whole.Simulation! with { Story = shrunk.Simulation!.Story },
        };
    }
}
