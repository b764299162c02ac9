using System.Diagnostics;
using System.Runtime.InteropServices;

namespace ActorLab.Seeded;

/// <summary>The calls that would leave the simulation. Each ends the run before it has any effect.</summary>
internal static class EscapeHooks
{
    /// <summary>Every call of a socket that has no hook, and may wait, asks for this first.</summary>
    [Hook(DotNetInternals.SocketContext)]
    public static object UseRealSocket(object handle) =>
        throw World.Current.Escape("makes a rare call of a socket", "use Send and Receive");

    /// <summary>Its completions would arrive on a thread outside the run.</summary>
    [Hook(DotNetInternals.WindowsBindHandle)]
    public static ThreadPoolBoundHandle UseOverlappedIo(SafeHandle handle) =>
        throw World.Current.Escape("uses overlapped I/O, as for a named pipe or a rare call of a socket", "use Send and Receive on TCP");

    [Hook("System.Diagnostics.Process", "Start()", assembly: "System.Diagnostics.Process")]
    public static bool StartProcess(object process) =>
        throw World.Current.Escape($"starts the program {((Process)process).StartInfo.FileName}");
}
