using System.Runtime.Versioning;

namespace ActorLab.Cluster;

/// <summary>
/// Windows has no SIGTERM, so the lab asks a node to stop by setting an event that is named after the node's process. Either side may
/// create the event, so a request also reaches a node that is still starting.
/// </summary>
[SupportedOSPlatform("windows")]
public static class WindowsStopEvent
{
    /// <summary>Asks a process to stop. The request stands until the result is disposed.</summary>
    public static IDisposable Set(int pid)
    {
        var stop = Open(pid);
        stop.Set();
        return stop;
    }

    /// <summary>Returns a token that is cancelled when this process is asked to stop. Call it once.</summary>
    public static CancellationToken Listen()
    {
        var stopped = new CancellationTokenSource();
        ThreadPool.RegisterWaitForSingleObject(
            Open(Environment.ProcessId), (_, _) => stopped.Cancel(), null, Timeout.Infinite, executeOnlyOnce: true);
        return stopped.Token;
    }

    /// <summary>The agent cannot use this assembly, so its <c>WindowsTermination</c> repeats the name.</summary>
    private static EventWaitHandle Open(int pid) => new(initialState: false, EventResetMode.ManualReset, $@"Local\ActorLab-stop-{pid}");
}
