using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>The lab's end of the worker in which played runs take place, one at a time. A worker that has died is replaced.</summary>
/// <param name="launcher">Starts it.</param>
/// <param name="stopped">Ends any wait for it.</param>
public sealed class PlayWorker(WorkerLauncher launcher, CancellationToken stopped) : IDisposable
{
    private WorkerProcess? _process;
    private Application? _loaded;
    private bool _hasRun;

    /// <summary>Told the id of a worker's process that waits for a debugger.</summary>
    public Action<int>? AwaitsDebugger { get; init; }

    /// <summary>Ends the run that is open, and begins this one.</summary>
    /// <param name="application">The launcher's newest build, or the one of the run before.</param>
    /// <param name="job">The run.</param>
    /// <exception cref="CannotSimulate">The worker has died.</exception>
    public void Begin(Application application, StormJob job)
    {
        if (!TryEndRun())
        {
            Dispose();
        }

        if (_process is not null && !ReferenceEquals(_loaded, application))
        {
            _process.Reload(application);
        }

        _process ??= launcher.StartPlayer(isDebugged: job.Breakpoint is Breakpoint.Debug);
        _loaded = application;
        AwaitsDebugger?.Invoke(_process.Id);
        Ask<OrderAnswer>(new PlayJob(job));
        _hasRun = true;
    }

    /// <inheritdoc cref="Begin" path="/exception"/>
    public OrderAnswer Order(PlayOrder order) => Ask<OrderAnswer>(new OrderJob(order));

    /// <inheritdoc cref="Begin" path="/exception"/>
    public Sighting Look(bool onlySteps) => Ask<Sighting>(new OrderJob(new PlayOrder.Look(onlySteps)));

    public void Dispose()
    {
        _process?.Dispose();
        _process = null;
        _hasRun = false;
    }

    /// <returns>Whether the worker can make another run.</returns>
    private bool TryEndRun()
    {
        try
        {
            return _hasRun && !Ask<StormOutcome>(new OrderJob(new PlayOrder.End())).IsLast;
        }
        catch (CannotSimulate)
        {
            return false;
        }
    }

    private TAnswer Ask<TAnswer>(Job job)
    {
        try
        {
            var process = _process ?? throw new CannotSimulate("The simulation's process has ended.");
            return process.Ask<TAnswer>(job, stopped).GetAwaiter().GetResult();
        }
        catch
        {
            Dispose();
            throw;
        }
    }
}
