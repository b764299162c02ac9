using ActorLab.Console;

namespace ActorLab.Controller;

/// <summary>Makes the runs of <c>lab test</c> for one kind of node.</summary>
public interface ITester : IAsyncDisposable
{
    /// <summary>Does one run, and keeps it in the folder. If it is stopped, what has happened is judged and kept.</summary>
    /// <exception cref="BadInput">The request makes no sense.</exception>
    /// <exception cref="CommandFailed">The nodes did not start.</exception>
    /// <exception cref="OperationCanceledException">It was stopped before the run began.</exception>
    Task<TestRecord> Test(TestRequest request, string folder, Action<string> progress, CancellationToken stopped);
}
