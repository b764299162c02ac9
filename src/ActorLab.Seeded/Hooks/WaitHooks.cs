namespace ActorLab.Seeded;

/// <summary>
/// Blocking waits. <c>Task.Wait</c>, <c>SemaphoreSlim</c> and their like are built on these. A thread that waits keeps its locks,
/// and another thread takes the next steps.
/// </summary>
internal static class WaitHooks
{
    private const string Monitors = "System.Threading.Monitor";

    [Hook("System.Threading.Thread", "Sleep(Int32)")]
    public static void Sleep(int millis)
    {
        if (millis != 0)
        {
            World.Current.Block(() => false, millis);
        }
    }

    [Hook(Monitors, "Wait(Object,Int32)")]
    public static bool Wait(object gate, int millis)
    {
        RequireEntered(gate);
        var sleepers = World.Current.Sleepers;
        var sleeper = new Sleeper(gate);
        var depth = 0;
        for (; Monitor.IsEntered(gate); depth++)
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
    public static void Pulse(object gate) => Wake(gate, 1);

    [Hook(Monitors, "PulseAll(Object)")]
    public static void PulseAll(object gate) => Wake(gate, int.MaxValue);

    [Hook(DotNetInternals.WaitOne)]
    public static bool WaitOne(object handle, int millis, bool isTrivial, object? owner, byte source) =>
        WaitAny([(WaitHandle)handle], all: false, millis) == 0;

    [Hook(DotNetInternals.WaitAny)]
    public static int WaitAny(ReadOnlySpan<WaitHandle> handles, bool all, int millis)
    {
        var list = handles.ToArray();
        var signalled = WaitHandle.WaitTimeout;
        if (Poll() || millis == 0)
        {
            return signalled;
        }

        // Polling would take the mutex for whichever thread polls.
        if (list.Any(one => one is Mutex))
        {
            throw World.Current.Escape("waits for a Mutex", "use lock or SemaphoreSlim");
        }

        World.Current.Block(Poll, millis);
        return signalled;

        bool Poll()
        {
            using var outside = new HookSwitch.Off();
            signalled = all ? (WaitHandle.WaitAll(list, 0) ? 0 : WaitHandle.WaitTimeout) : WaitHandle.WaitAny(list, 0);
            return signalled != WaitHandle.WaitTimeout;
        }
    }

    private static void RequireEntered(object gate)
    {
        if (!Monitor.IsEntered(gate))
        {
            throw new SynchronizationLockException();
        }
    }

    private static void Wake(object gate, int count)
    {
        RequireEntered(gate);
        foreach (var sleeper in World.Current.Sleepers.Where(one => one.Gate == gate && !one.IsPulsed).Take(count))
        {
            sleeper.IsPulsed = true;
        }
    }
}
