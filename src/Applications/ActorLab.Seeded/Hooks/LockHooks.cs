namespace ActorLab.Seeded;

/// <summary>
/// Taking a <see cref="Lock"/> that is not free, which .NET also does for a monitor. If a thread of the run has it, that is a blocking
/// wait. A thread outside, such as the finalizer's, is waited for in real time and within the step, however long it takes, so it changes
/// nothing in the run.
/// </summary>
internal static class LockHooks
{
    /// <returns>The thread that now has the lock, or zero if the time is up.</returns>
    [Hook(DotNetInternals.TryEnterLock)]
    public static int TryEnterLock(object gate, int millis, int caller) =>
        Enter(gate, millis) ? Environment.CurrentManagedThreadId : 0;

    private static bool Enter(object gate, int millis)
    {
        var world = World.Current;
        var began = world.Now;
        while (!Take(gate))
        {
            var left = millis == Timeout.Infinite ? millis : Math.Max(0, millis - (int)(world.Now - began).TotalMilliseconds);
            if (left == 0 || !world.Poll(gate, () => IsFree(gate), left))
            {
                return false;
            }
        }

        return true;
    }

    private static bool IsFree(object gate)
    {
        // The thread that asks may be the one that has it, and would get it a second time.
        if (World.Current.IsHeldHere(gate) || !Take(gate))
        {
            return false;
        }

        ((Lock)gate).Exit();
        return true;
    }

    /// <returns>False if another thread of the run has it.</returns>
    private static bool Take(object gate)
    {
        using var outside = new HookSwitch.Off();
        return ((Lock)gate).TryEnter(0) || (!World.Current.IsHeld(gate) && ((Lock)gate).TryEnter(Timeout.Infinite));
    }
}
