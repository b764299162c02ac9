using System.Reflection;
using System.Runtime.InteropServices;
using System.Runtime.Versioning;
using ActorLab.Seeded;

namespace ActorLab.Agent;

/// <summary>Gives a program on Windows what SIGTERM gives it elsewhere: its handlers run, and it ends unless one of them cancels.</summary>
[SupportedOSPlatform("windows")]
internal static class WindowsTermination
{
    /// <summary>CTRL_SHUTDOWN_EVENT, which .NET presents as SIGTERM. Windows lets no process send it to another.</summary>
    private const int Shutdown = 6;
    private const int Terminated = 128 + 15;
    private const nint ThisProcess = -1;

    /// <summary>Waits in the background for the lab's <c>WindowsStopEvent</c>.</summary>
    public static void Listen() => new Thread(AwaitStop) { IsBackground = true, Name = "lab stop" }.Start();

    private static void AwaitStop()
    {
        using var stop = new EventWaitHandle(false, EventResetMode.ManualReset, $@"Local\ActorLab-stop-{Environment.ProcessId}");
        stop.WaitOne();
        if (!RunHandlers())
        {
            _ = TerminateProcess(ThisProcess, Terminated);
        }
    }

    /// <returns>Whether a handler has cancelled the signal.</returns>
    private static unsafe bool RunHandlers()
    {
        var name = DotNetInternals.HandleConsoleEvent.Split('(')[0];
        var routine = typeof(PosixSignalRegistration).GetMethod(name, BindingFlags.Static | BindingFlags.NonPublic);
        if (routine is null)
        {
            AgentEvent.Refuse($"Its .NET lacks PosixSignalRegistration.{name}, which the lab relies on: use a newer ActorLab.");
        }

        return ((delegate* unmanaged<int, int>)routine.MethodHandle.GetFunctionPointer())(Shutdown) != 0;
    }

    [DllImport("kernel32.dll")]
    private static extern int TerminateProcess(nint process, int exitCode);
}
