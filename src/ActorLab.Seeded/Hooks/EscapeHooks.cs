using System.Diagnostics;

namespace ActorLab.Seeded;

/// <summary>The calls that would leave the simulation. Each ends the run before it has any effect.</summary>
internal static class EscapeHooks
{
    /// <summary>Every call of a socket that has no hook, and may wait, asks for this first.</summary>
    [Hook(DotNetInternals.SocketContext)]
    public static object UseRealSocket(object handle) =>
        throw World.Current.Escape("makes a rare call of a socket", "use Send and Receive");

    [Hook("System.Diagnostics.Process", "Start()", assembly: "System.Diagnostics.Process")]
    public static bool StartProcess(object process) =>
        throw World.Current.Escape($"starts the program {((Process)process).StartInfo.FileName}");
}
