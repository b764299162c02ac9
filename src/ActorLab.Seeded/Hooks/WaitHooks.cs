using System.Runtime.CompilerServices;

namespace ActorLab.Seeded;

/// <summary>
/// Blocking waits. <c>Task.Wait</c>, <c>SemaphoreSlim</c>, <c>Lock</c> and their like are built on these. A thread that waits keeps its
/// locks, and the rest of the run goes on on another. A thread outside the run, such as the finalizer's, may have a lock too. It is
/// waited for in real time and within the step, however long it takes, so that it changes nothing in the run.
/// </summary>
internal static class WaitHooks
{
    private const string Monitors = "System.Threading.Monitor", Handles = "System.Threading.WaitHandle";

    /// <summary>The <see cref="Lock"/> that this thread last had to wait for.</summary>
    [ThreadStatic]
    private static object? _contended;

    [Hook("System.Threading.Thread", "Sleep(Int32)")]
    internal static void Sleep(int millis) => _ = millis != 0 && World.Current.Block(() => false, millis);

    [Hook(Monitors, "Enter_Slowpath(Object)")]
    internal static void Enter(object gate) => TryEnter(gate, Timeout.Infinite);

    [Hook(Monitors, "TryEnter_Slowpath(Object,Int32)")]
    internal static bool TryEnter(object gate, int millis)
    {
        while (!Take(gate))
        {
            if (millis == 0 || !World.Current.Block(() => IsFree(gate), millis))
            {
                return false;
            }
        }

        return true;
    }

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

    /// <summary>A <see cref="Lock"/> waits for an event, which does not tell whose it is.</summary>
    [Hook("System.Threading.Lock/State", "TryLockBeforeWait(Lock)", Listens = true)]
    internal static void Contend(object gate) => _contended = gate;

    [Hook(Handles, "WaitOneNoCheck(Int32,Boolean,Object,WaitHandleWaitSourceMap)")]
    internal static bool WaitOne(object handle, int millis, bool isTrivial, object? owner, byte source) =>
        _contended is Lock gate && EventOf(gate) == handle
            ? WaitForLock(_contended, (WaitHandle)handle, millis)
            : WaitAny([(WaitHandle)handle], all: false, millis) == 0;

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

    /// <summary>If no thread of the run has the lock, or has waited for it before, it is a thread outside that sets the event.</summary>
    private static bool WaitForLock(object gate, WaitHandle released, int millis)
    {
        var world = World.Current;
        if (!world.Wanted.Contains(gate) && !world.IsHeld(gate))
        {
            return Hooks.Outside(released.WaitOne);
        }

        world.Wanted.Add(gate);
        try
        {
            return WaitAny([released], all: false, millis) == 0;
        }
        finally
        {
            world.Wanted.Remove(gate);
        }
    }

    /// <returns>False if another thread of the run has it.</returns>
    private static bool Take(object gate)
    {
        using var outside = new Hooks.Off();
        return Monitor.TryEnter(gate) || (!World.Current.IsHeld(gate) && Monitor.TryEnter(gate, Timeout.Infinite));
    }

    private static bool IsFree(object gate)
    {
        var isFree = Take(gate);
        if (isFree)
        {
            Monitor.Exit(gate);
        }

        return isFree;
    }

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_waitEvent")]
    private static extern ref AutoResetEvent? EventOf(Lock gate);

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
