using ActorLab.Lab;

namespace ActorLab.Applications;

/// <content>What follows the search: confirming a failure, and keeping its report.</content>
internal sealed partial class SeedSearch
{
    /// <summary>Confirms, shrinks and reports the worst run. A search of one seed gets a report even if it holds.</summary>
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
            // A run that left the simulation, or did not repeat, is not run again for its report.
            var isJudged = worst.Verdict == RunVerdict.Holds || (worst.Judges.Count > 0 && !worst.Sentence.StartsWith(Repeatability.Name));
            var reported = isJudged ? (await pool.Do(Reported(worst.Seed), stopped).ConfigureAwait(false)).Record : worst;
            if (isJudged && reported.Verdict == RunVerdict.Undecided && pool.ChangedFields.Any())
            {
                reported = reported with { Sentence = $"{reported.Sentence} {Repeatability.Cause(pool.ChangedFields)}" };
            }

            _records[worst.Seed] = WithLogs(reported);
            view.Show(_records[worst.Seed]);
            return;
        }

        // Until one is confirmed, none counts: they may all come from what earlier runs left in a process.
        var failed = Records.Where(record => record.Verdict == RunVerdict.Broken).ToList();
        foreach (var record in failed)
        {
            var why = $"It failed ({record.Sentence}), but was not confirmed in a fresh process.";
            _records[record.Seed] = Repeatability.Undecided(record, why) with { Sentence = why };
        }

        view.Remark($"seed {worst.Seed} fails; confirming it in a fresh process");
        var confirmed = await Confirm(_failures.GetValueOrDefault(worst.Seed) ?? new(worst.ToJson()), Reported(worst.Seed))
            .ConfigureAwait(false);
        if (confirmed.Record.Verdict == RunVerdict.Broken)
        {
            foreach (var record in failed)
            {
                _records[record.Seed] = record;
            }
        }

        _records[worst.Seed] = WithLogs(Kept(confirmed));
        view.Show(_records[worst.Seed]);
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

    /// <summary>Moving its store may be what breaks a test. So its failure counts only if it passes under another schedule.</summary>
    private async Task DoubtMovedStores()
    {
        const int trials = 20;
        if (Records.Count == 0 || !Records.All(record => record.Sentence.Contains(TestMethodRun.MovedStores, StringComparison.Ordinal)))
        {
            return;
        }

        for (var trial = 1; trial <= trials; trial++)
        {
            var other = await pool.Do(new SimulationJob(Records[^1].Seed + trial, request.StormOptions), stopped).ConfigureAwait(false);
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

    /// <summary>After an interrupted search, saves the worst run. If all held, it saves the one that was under way.</summary>
    private void KeepAfter(string trouble)
    {
        var worst = Records.Where(record => record.Verdict != RunVerdict.Holds).MaxBy(record => record.Verdict);
        if (worst is null)
        {
            var seed = request.Seed + Records.TakeWhile((record, at) => record.Seed == request.Seed + at).Count();
            _records[seed] = WithLogs(TestRecord.NotMade(pool.Application.Name, seed, request.CommandFor(seed), trouble));
            view.ShowKept(_records[seed]);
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
            worst = _records[worst.Seed] = _keepShortest?.Invoke() ?? worst;
            TestFolder.WriteResult(worst);
            view.ShowStory(worst);
        }
    }

    private TestRecord WithLogs(TestRecord record) =>
        record.Verdict == RunVerdict.Undecided ? pool.Logs.Keep(record, Reported(record.Seed).Folder!) : record;

    /// <summary>Other seeds that are tried on a failure keep the strategy that found it.</summary>
    private StormOptions OptionsOf(long seed) => request.StormOptions with { Strategy = request.StormOptions.SchedulingOf(seed).Strategy };

    private SimulationJob Reported(long seed) => new(seed, OptionsOf(seed))
    {
        Folder = TestFolder.For(request.Root, pool.Application.Name, seed),
        Command = request.CommandFor(seed),
        Doubt = _doubt,
    };

    /// <summary>
    /// Runs a failure again in a fresh process, as its replay will. If the steps differ, earlier runs may have left something in the
    /// first process. The failure then counts if two fresh processes agree. It must also happen when no static field survives anything.
    /// </summary>
    private async Task<SimulationOutcome> Confirm(SimulationOutcome found, SimulationJob job)
    {
        var inFreshProcess = pool.DoFresh(job with { KeepsSteps = true }, stopped);
        var failsAfresh = FailsAfresh(job with { Storm = found.Storm ?? job.Storm, Folder = null });
        await Task.WhenAll(inFreshProcess, failsAfresh).ConfigureAwait(false);
        var fresh = await inFreshProcess.ConfigureAwait(false);
        var difference = Repeatability.Difference(found, fresh);
        if (difference is not null && request.App.Test is null)
        {
            // The probes should change nothing. If they have, a story without lines of code is better than a lost failure.
            fresh = await pool.DoFresh(job with { KeepsSteps = true }, stopped, mayTrace: false).ConfigureAwait(false);
            difference = Repeatability.Difference(found, fresh);
        }

        if (difference is not null && fresh.Record.Verdict == RunVerdict.Broken)
        {
            view.Remark(difference);
            var again = await pool.DoFresh(job with { Folder = null }, stopped, mayTrace: false).ConfigureAwait(false);
            difference = Repeatability.Difference(fresh, again);
        }

        if (difference is null && fresh.Record.Verdict == RunVerdict.Broken && !await failsAfresh.ConfigureAwait(false))
        {
            difference = $"It does not happen when each process loads the program afresh. {Repeatability.Cause(fresh.ChangedFields)}";
        }

        if (difference is not null && fresh.Record.Folder is { } folder)
        {
            Directory.Delete(folder, recursive: true);
        }

        return difference is null ? fresh : new(Repeatability.Undecided(
            found.Record with { Command = job.Command }, $"A failure ({found.Record.Sentence}) was not confirmed. {difference}").ToJson());
    }

    /// <summary>A package that does something only once in a process shifts the schedule, so a few others are tried too.</summary>
    private async Task<bool> FailsAfresh(SimulationJob job)
    {
        const int schedules = 4;
        var fails = request.App.LoadsAfresh;
        for (var trial = 0; trial < schedules && !fails; trial++)
        {
            var outcome = await pool.Do(job with { Seed = job.Seed + trial, LoadsAfresh = true }, stopped).ConfigureAwait(false);
            fails = outcome.Record.Verdict == RunVerdict.Broken;
        }

        return fails;
    }

    private TestRecord Kept(SimulationOutcome outcome) => outcome.Record.Folder is null ? outcome.Record : outcome.Record with
    {
        Replay = StormFile.Save(outcome.Record, request.App, request.Nodes, outcome.Storm, request.StormOptions),
    };
}
