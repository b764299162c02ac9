namespace ActorLab.Seeded;

/// <summary>
/// Blocking waits. <c>Task.Wait</c>, <c>SemaphoreSlim</c> and their like are built on these. A thread that waits keeps its locks,
/// and the rest of the run goes on on another.
/// </summary>
internal static class WaitHooks
{
    private const string Monitors = "System.Threading.Monitor", Handles = "System.Threading.WaitHandle";

    [Hook("System.Threading.Thread", "Sleep(Int32)")]
    internal static void Sleep(int millis) => _ = millis != 0 && World.Current.Block(() => false, millis);

    [Hook(Monitors, "Wait(Object,Int32)")]
    internal static bool Wait(object gate, int millis)
    {
        var (sleepers, sleeper, depth) = (World.Current.Sleepers, new Sleeper(gate), 0);
        for (RequireEntered(gate); Monitor.IsEntered(gate); depth++)
        {
            Monitor.Exit(gate);
        }

        sleepers.Add(sleeper);
        try
        {
            return World.Current.Block(() => sleeper.IsPulsed, millis);
        }
        finally
        {
            sleepers.Remove(sleeper);
            for (; depth > 0; depth--)
            {
                Monitor.Enter(gate);
            }
        }
    }

    [Hook(Monitors, "Pulse(Object)")]
    internal static void Pulse(object gate) => Wake(gate, 1);

    [Hook(Monitors, "PulseAll(Object)")]
    internal static void PulseAll(object gate) => Wake(gate, int.MaxValue);

    [Hook(Handles, "WaitOneNoCheck(Int32,Boolean,Object,WaitHandleWaitSourceMap)")]
    internal static bool WaitOne(object handle, int millis, bool isTrivial, object? owner, byte source) =>
        WaitAny([(WaitHandle)handle], all: false, millis) == 0;

    [Hook(Handles, "WaitMultiple(ReadOnlySpan`1,Boolean,Int32)")]
    internal static int WaitAny(ReadOnlySpan<WaitHandle> handles, bool all, int millis)
    {
        var (list, signalled) = (handles.ToArray(), WaitHandle.WaitTimeout);
        bool Poll() => (signalled = Hooks.Outside(() => all
            ? (WaitHandle.WaitAll(list, 0) ? 0 : WaitHandle.WaitTimeout)
            : WaitHandle.WaitAny(list, 0))) != WaitHandle.WaitTimeout;
        if (!Poll() && millis != 0)
        {
            // Polling would take the mutex for whichever thread polls.
            _ = list.Any(one => one is Mutex) ? throw World.Current.Escape("waits for a Mutex", "use lock or SemaphoreSlim") : 0;
            World.Current.Block(Poll, millis);
        }

        return signalled;
    }

    private static void RequireEntered(object gate) => _ = Monitor.IsEntered(gate) ? 0 : throw new SynchronizationLockException();

    private static void Wake(object gate, int count)
    {
        RequireEntered(gate);
        foreach (var sleeper in World.Current.Sleepers.Where(one => one.Gate == gate && !one.IsPulsed).Take(count))
        {
            sleeper.IsPulsed = true;
        }
    }
}

/// <summary>A thread in <c>Monitor.Wait</c>.</summary>
internal sealed class Sleeper(object gate)
{
    public object Gate => gate;

    public bool IsPulsed { get; set; }
}
