using System.Diagnostics;
using System.Net;
using System.Net.Sockets;

namespace ActorLab.Seeded;

/// <summary>The calls that would leave the simulation. Each ends the run before it has any effect.</summary>
internal static class EscapeHooks
{
    private const string StandIn = "put a stand-in in the place of that service (a description does so with ReplaceInSimulation)";
    private const string Resolver = "System.Net.NameResolution";

    [Hook("System.Threading.Thread", "StartCore()")]
    internal static void StartThread(object thread) => throw World.Current.Escape(
        $"starts a thread{(((Thread)thread).Name is { } name ? $" named \"{name}\"" : "")}",
        $"use Task.Run without LongRunning, or {StandIn}");

    [Hook("System.Threading.ThreadPool", "RegisterWaitForSingleObject(WaitHandle,WaitOrTimerCallback,Object,UInt32,Boolean,Boolean)")]
    internal static RegisteredWaitHandle RegisterWait(
        WaitHandle handle, WaitOrTimerCallback callback, object state, uint millis, bool isOnce, bool flows) =>
        throw World.Current.Escape("calls ThreadPool.RegisterWaitForSingleObject", "use SemaphoreSlim.WaitAsync");

    [Hook("System.Net.Sockets.SafeSocketHandle", ".ctor(IntPtr,Boolean)", Assembly = "System.Net.Sockets")]
    internal static void WrapSocket(object socket, nint handle, bool owns) => OpenSocket(socket);

    [Hook("System.Net.Sockets.SafeSocketHandle", ".ctor()", Assembly = "System.Net.Sockets")]
    internal static void OpenSocket(object socket) => throw World.Current.Escape("opens a socket", StandIn);

    [Hook("System.Net.NameResolutionPal", "TryGetAddrInfo(String,Boolean,AddressFamily,String&,String[]&,IPAddress[]&,Int32&)",
        Assembly = Resolver)]
    internal static SocketError LookUpName(
        string name, bool justAddresses, AddressFamily family, ref string host, ref string[] aliases, ref IPAddress[] found,
        ref int error) =>
        throw World.Current.Escape($"looks up the host {name}", StandIn);

    [Hook("System.Net.NameResolutionPal", "TryGetNameInfo(IPAddress,SocketError&,Int32&)", Assembly = Resolver)]
    internal static string LookUpAddress(IPAddress address, ref SocketError error, ref int code) =>
        throw World.Current.Escape($"looks up the address {address}", StandIn);

    [Hook("System.Diagnostics.Process", "Start()", Assembly = "System.Diagnostics.Process")]
    internal static bool StartProcess(object process) =>
        throw World.Current.Escape($"starts the program {((Process)process).StartInfo.FileName}", StandIn);
}
