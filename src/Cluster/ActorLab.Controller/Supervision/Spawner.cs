using System.Diagnostics;

namespace ActorLab.Lab;

/// <summary>Starts processes that end with this one. It is the public, released wrapper of <see cref="ChildProcesses"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class Spawner : IDisposable
{
    private bool _isDisposed;

    /// <summary>Starts a process. Dispose of it only after it has exited, or its end goes unnoticed.</summary>
    /// <exception cref="System.ComponentModel.Win32Exception">The program cannot be started.</exception>
    public Task<Process> Start(ProcessStartInfo what)
    {
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        return ChildProcesses.StartAsync(what);
    }

    /// <summary>Takes no more requests. The processes that it started keep running.</summary>
    public void Dispose() => _isDisposed = true;
}
