using System.Collections.Concurrent;
using System.Diagnostics;
using ActorLab.Agent;
using ActorLab.Controller;

namespace ActorLab.Applications;

/// <summary>The workers of one test's search, and what else the search may use.</summary>
/// <param name="Source">Where the workers come from.</param>
/// <param name="Workers">They share the schedules. The first does all else.</param>
/// <param name="Witness">Runs each failure again, in a process that has not run the search.</param>
internal sealed record TestTeam(IWorkerSource Source, IReadOnlyList<SuiteWorker> Workers, SuiteWorker Witness)
{
    /// <summary>Null to use only this machine.</summary>
    public ShareWork? Spread { get; init; }

    /// <summary>Null if no seed is run twice.</summary>
    public RepeatCheck? Repeats { get; init; }

    /// <summary>Told how many seeds have run, after each. One call at a time.</summary>
    public Action<int>? Progress { get; init; }
}

/// <summary>The runs that one test has had so far, beginning with the plain one. It makes more on request.</summary>
internal sealed class TestTrials : ISeedWork
{
    private readonly SortedDictionary<long, Trial> _bySeed = [];
    private readonly ConcurrentStack<SuiteWorker> _free;
    private readonly SuiteRequest _request;
    private readonly TestSchedules _schedules;
    private readonly TestTeam _team;
    private readonly long _began = Stopwatch.GetTimestamp();
    private readonly Lock _gate = new();
    private Trial? _probe;
    private bool _hasDeadEnd;

    /// <summary>How many seeds, from the request's first one on, have been handed out.</summary>
    private int _handedOut;

    public TestTrials(Trial plain, SuiteRequest request, TestSchedules schedules, TestTeam team)
    {
        Plain = plain;
        _request = request;
        _schedules = schedules;
        _team = team;
        _free = new(team.Workers.Reverse());
        Add(plain);
    }

    public Trial Plain { get; }

    /// <summary>In the order of their seeds. A probe that did not pass comes last.</summary>
    public IEnumerable<Trial> All => _probe is null ? _bySeed.Values : _bySeed.Values.Append(_probe);

    public int Count => _bySeed.Count + (_probe is null ? 0 : 1);

    public int Passes { get; private set; }

    public int Failures { get; private set; }

    private bool GoesOn
    {
        get
        {
            var isTimeUp = Stopwatch.GetElapsedTime(_began) >= _request.For;
            return !isTimeUp && _request.End switch
            {
                SearchEnd.Never => true,
                SearchEnd.AtFirstFailure => !_hasDeadEnd && (Passes == 0 || Failures == 0),
                _ => !_hasDeadEnd,
            };
        }
    }

    /// <summary>Runs further seeds, until there are this many or the search ends.</summary>
    public async Task RunUpTo(int count, CancellationToken stopped)
    {
        if (GoesOn && count > _handedOut)
        {
            await new SeedLoop(_team.Workers.Count, _team.Spread).Run(_request.Seed + _handedOut, count - _handedOut, this, stopped)
                .ConfigureAwait(false);
            _handedOut = count;
        }

        stopped.ThrowIfCancellationRequested();
    }

    /// <summary>Adds the run with a stall that the test did not pass.</summary>
    public void AddProbe(Trial probe)
    {
        _probe = probe;
        Tally(probe);
    }

    async Task<bool> ISeedWork.RunHere(long seed)
    {
        if (seed == Plain.Job.Seed)
        {
            return true;
        }

        var job = _schedules.Draw(seed);
        var worker = _free.TryPop(out var free) ? free : throw new UnreachableException("The loop has a thread for each worker.");
        try
        {
            var running = _team.Repeats is { } repeats ? repeats.Do(job with { NeedsWarmUp = true }, worker.Do) : worker.Do(job);
            return Add(new(job, await running.ConfigureAwait(false)));
        }
        finally
        {
            _free.Push(worker);
        }
    }

    AppSeeds ISeedWork.Describe(long first, int count)
    {
        var schedules = Enumerable.Range(0, count).Select(offset => _schedules.Draw(first + offset).Scheduling);
        return new(_team.Source.Build, AgentJson.Write(schedules), first, count);
    }

    bool ISeedWork.RanElsewhere(TestRecord record) => Add(new(_schedules.Draw(record.Seed), new TestOutcome(record)));

    /// <returns>Whether the search goes on.</returns>
    private bool Add(Trial trial)
    {
        lock (_gate)
        {
            if (_bySeed.TryAdd(trial.Job.Seed, trial))
            {
                Tally(trial);
                _team.Progress?.Invoke(_bySeed.Count);
            }

            return GoesOn;
        }
    }

    private void Tally(Trial trial)
    {
        Passes += trial.Passes ? 1 : 0;
        Failures += trial.Fails ? 1 : 0;
        _hasDeadEnd |= trial.IsDeadEnd;
    }
}
