using ActorLab.Agent;

namespace ActorLab.Applications;

/// <summary>Does the jobs of one application, one at a time. Static fields of .NET itself last from one job to the next.</summary>
public interface IWorker : IDisposable
{
    /// <summary>Whether it must not get another job.</summary>
    bool IsSpent { get; }

    /// <exception cref="Seeded.CannotSimulate">The application does not start, or the worker has died.</exception>
    /// <exception cref="Console.BadInput">The job makes no sense.</exception>
    Task<StormOutcome> Do(StormJob job, CancellationToken stopped);

    /// <inheritdoc cref="Do(StormJob, CancellationToken)"/>
    Task<TestOutcome> Do(TestJob job, CancellationToken stopped);

    /// <inheritdoc cref="Do(StormJob, CancellationToken)"/>
    Task<List<ListedTest>> Do(ListTestsJob job, CancellationToken stopped);
}

/// <summary>Where a search gets its workers.</summary>
public interface IWorkerSource
{
    Application Application { get; }

    /// <summary>The logs that its workers have left.</summary>
    WorkerLogs Logs { get; }

    /// <summary>See <see cref="Controller.AppSeeds.Build"/>.</summary>
    string Build { get; }

    /// <summary>Starts a new worker, which the caller disposes of.</summary>
    /// <param name="isDebugged">Whether a debugger may attach.</param>
    IWorker Start(bool isDebugged = false);
}
