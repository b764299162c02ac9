namespace ActorLab.Applications;

/// <summary>Keeps workers from one job to the next, because starting one takes seconds. Each job that is under way has its own.</summary>
public sealed class WorkerPool(IWorkerSource source) : IDisposable
{
    private readonly List<Member> _idle = [];
    private bool _isDisposed;
    private int _started;

    public IWorkerSource Source => source;

    /// <summary>How many workers have loaded the application, and have nothing to do.</summary>
    public int Idle => _idle.Count;

    /// <summary>Runs a job in a worker that may have made other runs.</summary>
    /// <inheritdoc cref="IWorker.Do(StormJob, CancellationToken)" path="/exception"/>
    public Task<StormOutcome> Do(StormJob job, CancellationToken stopped) =>
        Use(TakeWarmest() ?? Start(), worker => worker.Do(job, stopped));

    /// <inheritdoc cref="Do(StormJob, CancellationToken)"/>
    public Task<TestOutcome> Do(TestJob job, CancellationToken stopped) => Use(TakeWarmest() ?? Start(), worker => worker.Do(job, stopped));

    /// <summary>Runs a job in a worker that has made no other run.</summary>
    /// <inheritdoc cref="IWorker.Do(StormJob, CancellationToken)" path="/exception"/>
    public Task<StormOutcome> DoFresh(StormJob job, CancellationToken stopped) =>
        Use(Start(isDebugged: job.Breakpoint is Breakpoint.Debug), worker => worker.Do(job, stopped));

    /// <summary>Runs a job in another worker than the one that made a run.</summary>
    /// <inheritdoc cref="IWorker.Do(StormJob, CancellationToken)" path="/exception"/>
    public Task<StormOutcome> DoApartFrom(RunOutcome run, StormJob job, CancellationToken stopped) =>
        Use(TakeWarmest(except: run.Worker) ?? Start(), worker => worker.Do(job, stopped));

    /// <summary>Call it while no job is under way.</summary>
    public void ForEach(Action<IWorker> tell)
    {
        lock (_idle)
        {
            _idle.ForEach(member => tell(member.Worker));
        }
    }

    /// <summary>Ends the idle workers. One that is still busy ends after its job.</summary>
    public void Dispose()
    {
        lock (_idle)
        {
            _isDisposed = true;
        }

        while (TakeWarmest() is { } member)
        {
            member.Worker.Dispose();
        }
    }

    private Member Start(bool isDebugged = false) => new(source.Start(isDebugged), Interlocked.Increment(ref _started), Jobs: 0);

    /// <summary>The idle worker that has made the most runs has compiled the most code. Null if none is idle.</summary>
    private Member? TakeWarmest(int? except = null)
    {
        lock (_idle)
        {
            var warmest = _idle.Where(member => member.Number != except).MaxBy(member => member.Jobs);
            _idle.RemoveAll(member => member == warmest);
            return warmest;
        }
    }

    private async Task<TOutcome> Use<TOutcome>(Member member, Func<IWorker, Task<TOutcome>> run)
        where TOutcome : RunOutcome
    {
        try
        {
            var outcome = await run(member.Worker).ConfigureAwait(false);
            return outcome with { Worker = member.Number, HadEarlierRuns = member.Jobs > 0 };
        }
        finally
        {
            if (!TryKeep(member with { Jobs = member.Jobs + 1 }))
            {
                member.Worker.Dispose();
            }
        }
    }

    private bool TryKeep(Member member)
    {
        lock (_idle)
        {
            if (member.Worker.IsSpent || _isDisposed)
            {
                return false;
            }

            _idle.Add(member);
            return true;
        }
    }

    private sealed record Member(IWorker Worker, int Number, int Jobs);
}
