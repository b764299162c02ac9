namespace ActorLab.Seeded;

/// <summary>
/// Blocking waits. <c>Task.Wait</c>, <c>SemaphoreSlim</c> and their like are built on these. A thread that waits keeps its locks,
/// and another thread takes the next steps.
/// </summary>
internal static class WaitHooks
{
    private const string Monitors = "System.Threading.Monitor";

    [Hook(Monitors, "Wait(Object,Int32)")]
    public static bool Wait(object gate, int millis)
    {
        RequireEntered(gate);
        var depth = 0;
        for (; Monitor.IsEntered(gate); depth++)
        {
            Monitor.Exit(gate);
        }

        try
        {
            return World.Current.Wait([gate], null, millis, isInterruptible: true);
        }
        finally
        {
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
        var world = World.Current;
        var wait = new HandleWait(handles.ToArray(), all);
        world.ThrowIfInterrupted();
        if (wait.TryEnd() || millis == 0)
        {
            return wait.Result();
        }

        if (wait.HasRealMutex)
        {
            throw world.Escape("waits for a Mutex that was made outside the simulation", "use lock or SemaphoreSlim");
        }

        // Nothing signals that the owner of a mutex has ended.
        if (wait.Mutex is { } mutex)
        {
            world.Poll(mutex, wait.TryEnd, millis);
        }
        else
        {
            world.Wait(wait.Subjects, wait.TryEnd, millis, isInterruptible: true);
        }

        return wait.Result();
    }

    [Hook("System.Threading.EventWaitHandle", "Set()")]
    public static bool Set(object handle)
    {
        var signal = (EventWaitHandle)handle;
        HookSwitch.Outside(signal.Set);
        World.Current.Signal(signal.SafeWaitHandle);
        return true;
    }

    [Hook(DotNetInternals.ReleaseSemaphore)]
    public static int Release(object handle, int count)
    {
        var semaphore = (Semaphore)handle;
        var before = HookSwitch.Outside(() => semaphore.Release(count));
        World.Current.Signal(semaphore.SafeWaitHandle, count);
        return before;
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
        World.Current.Signal(gate, count);
    }
}
