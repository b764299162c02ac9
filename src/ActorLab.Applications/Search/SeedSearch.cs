using System.Collections.Concurrent;
using System.Diagnostics;
using ActorLab.Agent;
using ActorLab.Lab;

namespace ActorLab.Applications;

/// <summary>Shares work between this machine and those that have joined a lab. The unit names one piece of it, for messages.</summary>
internal delegate Task ShareWork(SpreadWork work, string unit, SpreadWorker here, CancellationToken stopped);

/// <summary>
/// One call of <c>lab simulate --app</c>: many seeds, and then the confirmation, shrinking and report of one that failed.
/// </summary>
internal sealed partial class SeedSearch(WorkerPool pool, SearchRequest request, ISearchView view, CancellationToken stopped)
{
    private readonly SortedDictionary<long, TestRecord> _records = [];
    private readonly ConcurrentDictionary<long, SimulationOutcome> _failures = [];
    private readonly ConcurrentDictionary<long, TestRecord> _madeHere = [];
    private readonly SearchCoverage _coverage = new();
    private string? _doubt;

    /// <summary>The runs so far, in the order of their seeds.</summary>
    public IReadOnlyList<TestRecord> Records => [.. _records.Values];

    /// <param name="spread">Null to use only this machine.</param>
    /// <exception cref="Console.CommandFailed">It was cut short. What there is has been shown and kept.</exception>
    public async Task Run(ShareWork? spread)
    {
        var trouble = await SimulationTrouble.Of(
            async () =>
            {
                await Search(spread).ConfigureAwait(false);
                await (request.Explains ? Explain() : Task.CompletedTask).ConfigureAwait(false);
            },
            stopped).ConfigureAwait(false);
        if (trouble is not null)
        {
            KeepAfter(trouble);
            throw new Console.CommandFailed(trouble);
        }
    }

    private async Task Search(ShareWork? spread)
    {
        using var enough = CancellationTokenSource.CreateLinkedTokenSource(stopped);
        var watch = Stopwatch.StartNew();
        var stormOptions = AgentJson.Write(request.StormOptions);
        var build = spread is null ? "" : pool.Build;
        var work = new SpreadWork(
            request.Runs, WorkerPool.MaxSeedsPerJob,
            (first, count) => new SpreadJob(App: new(build, stormOptions, request.Seed + first, count)),
            (_, result) =>
            {
                var records = result.AppRuns!.Select(SimulationOutcome.RecordIn).ToList();
                foreach (var record in records)
                {
                    _records[record.Seed] = _coverage.Add(record) with { Command = request.CommandFor(record.Seed) };
                    _madeHere.TryRemove(record.Seed, out var _);
                }

                view.Progress(_records.Count, request.For is null ? request.Runs : null, _coverage.Count, watch.Elapsed);
                if (watch.Elapsed >= request.For || !records.All(request.GoesOn))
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
            await (spread?.Invoke(work, "run", here, enough.Token)
                ?? new WorkSharing(work, _ => { }).Run(_ => Task.FromResult<IReadOnlyList<SpreadWorker>>([here]), enough.Token))
                    .ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (stopped.IsCancellationRequested)
        {
            // After Ctrl-C, the runs so far are still summed up.
        }

        // The runs of a job that was interrupted count too.
        foreach (var (seed, record) in _madeHere.Where(_ => stopped.IsCancellationRequested))
        {
            _records[seed] = _coverage.Add(record) with { Command = request.CommandFor(seed) };
        }

        var options = request.StormOptions;
        var needsFault = FaultList.AreAsked(options.Faults, options.Plan) && pool.Application.Demands.Scenario.Length == 0;
        _doubt = SearchJudge.Of(Records, needsFault, needsClaims: options.FixedStorm is null);
        foreach (var record in _doubt is null ? [] : Records)
        {
            _records[record.Seed] = record with { Verdict = RunVerdict.Undecided, Sentence = _doubt! };
        }

        if (request.Runs > 1)
        {
            view.ShowSum(Records, watch.Elapsed >= request.For ? _records.Count : request.Runs, pool.Repeated, _coverage, watch.Elapsed);
        }

        bool GoesOn(SimulationOutcome outcome)
        {
            _madeHere[outcome.Record.Seed] = outcome.Record;
            if (outcome.Record.Verdict == RunVerdict.Broken && !(_failures.Count < 10 && _failures.TryAdd(outcome.Record.Seed, outcome)))
            {
                File.Delete(outcome.Steps!);
            }

            return request.GoesOn(outcome.Record) && !enough.IsCancellationRequested;
        }
    }
}
