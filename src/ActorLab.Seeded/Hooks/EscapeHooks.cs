using System.Diagnostics;
using System.Net;
using System.Net.Sockets;

namespace ActorLab.Seeded;

/// <summary>The calls that would leave the simulation. Each ends the run before it has any effect.</summary>
internal static class EscapeHooks
{
    private const string StandIn = "put a stand-in in the place of that service (a description does so with ReplaceInSimulation)";

    [Hook(DotNetInternals.StartThread)]
    public static void StartThread(object thread) => throw World.Current.Escape(
        $"starts a thread{(((Thread)thread).Name is { } name ? $" named \"{name}\"" : "")}",
        $"use Task.Run without LongRunning, or {StandIn}");

    [Hook(DotNetInternals.RegisterWait)]
    public static RegisteredWaitHandle RegisterWait(
        WaitHandle handle, WaitOrTimerCallback callback, object state, uint millis, bool isOnce, bool flows) =>
        throw World.Current.Escape("calls ThreadPool.RegisterWaitForSingleObject", "use SemaphoreSlim.WaitAsync");

    [Hook("System.Net.Sockets.SafeSocketHandle", ".ctor(IntPtr,Boolean)", assembly: "System.Net.Sockets")]
    public static void WrapSocket(object socket, nint handle, bool owns) => OpenSocket(socket);

    [Hook("System.Net.Sockets.SafeSocketHandle", ".ctor()", assembly: "System.Net.Sockets")]
    public static void OpenSocket(object socket) => throw World.Current.Escape("opens a socket", StandIn);

    [Hook(DotNetInternals.LookUpName)]
    public static SocketError LookUpName(
        string name, bool justAddresses, AddressFamily family, ref string host, ref string[] aliases, ref IPAddress[] found,
        ref int error) =>
        throw World.Current.Escape($"looks up the host {name}", StandIn);

    [Hook(DotNetInternals.LookUpAddress)]
    public static string LookUpAddress(IPAddress address, ref SocketError error, ref int code) =>
        throw World.Current.Escape($"looks up the address {address}", StandIn);

    [Hook("System.Diagnostics.Process", "Start()", assembly: "System.Diagnostics.Process")]
    public static bool StartProcess(object process) =>
        throw World.Current.Escape($"starts the program {((Process)process).StartInfo.FileName}", StandIn);
}
