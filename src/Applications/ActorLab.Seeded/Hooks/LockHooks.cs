namespace ActorLab.Seeded;

/// <summary>
/// Taking a monitor or a <see cref="Lock"/> that is not free. If a thread of the run has it, that is a blocking wait. A thread outside,
/// such as the finalizer's, is waited for in real time and within the step, however long it takes, so it changes nothing in the run.
/// </summary>
internal static class LockHooks
{
    private static readonly Kind Monitors = new(Monitor.TryEnter, Monitor.Exit);
    private static readonly Kind Locks = new((gate, millis) => ((Lock)gate).TryEnter(millis), gate => ((Lock)gate).Exit());

    [Hook(DotNetInternals.EnterMonitor)]
    public static void EnterMonitor(object gate) => Monitors.Enter(gate, Timeout.Infinite);

    [Hook(DotNetInternals.TryEnterMonitor)]
    public static bool TryEnterMonitor(object gate, int millis) => Monitors.Enter(gate, millis);

    [Hook(DotNetInternals.TryEnterLock)]
    public static ThreadId TryEnterLock(object gate, int millis, ThreadId caller) =>
        Locks.Enter(gate, millis) ? new(DotNetInternals.OwnerOf((Lock)gate)) : default;

    /// <summary>From .NET 11 on, a monitor that is not free is a <see cref="Lock"/> too.</summary>
    [Hook(DotNetInternals.TryEnterAnyLock)]
    public static int TryEnterAnyLock(object gate, int millis, int caller) =>
        Locks.Enter(gate, millis) ? Environment.CurrentManagedThreadId : 0;

    /// <summary>Has the layout of .NET's private type of this name. Zero is no thread.</summary>
    internal readonly record struct ThreadId(uint Id);

    private sealed class Kind(Func<object, int, bool> tryEnter, Action<object> exit)
    {
        public bool Enter(object gate, int millis)
        {
            var world = World.Current;
            var began = world.Now;
            while (!Take(gate))
            {
                var left = millis == Timeout.Infinite ? millis : Math.Max(0, millis - (int)(world.Now - began).TotalMilliseconds);
                if (left == 0 || !AwaitFree(gate, left))
                {
                    return false;
                }
            }

            return true;
        }

        private bool AwaitFree(object gate, int millis) => World.Current.Poll(
            gate,
            () =>
            {
                // The thread that asks may be the one that has it, and would get it a second time.
                var isFree = !World.Current.IsHeldHere(gate) && Take(gate);
                if (isFree)
                {
                    exit(gate);
                }

                return isFree;
            },
            millis);

        /// <returns>False if another thread of the run has it.</returns>
        private bool Take(object gate)
        {
            using var outside = new HookSwitch.Off();
            return tryEnter(gate, 0) || (!World.Current.IsHeld(gate) && tryEnter(gate, Timeout.Infinite));
        }
    }
}
