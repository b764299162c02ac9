namespace ActorLab.Seeded;

/// <summary>
/// A simulated pool always has another thread. A real one has a thread for each processor, and adds about two a second. So a run is
/// undecided if a process keeps more threads blocked than a large machine has.
/// </summary>
public sealed class StarvationCheck(World world, SimulatedProcess process, string caller) : IKernelEvent
{
    public const int MaxThreads = 32;

    /// <summary>How long more threads may be blocked.</summary>
    public static readonly TimeSpan Grace = TimeSpan.FromSeconds(1);

    /// <summary>Call it when a thread of the pool has begun to wait, on that thread.</summary>
    public static void AfterBlocking(World world, SimulatedProcess process)
    {
        if (process.BlockedInPool == MaxThreads + 1 && process != world.Driver)
        {
            world.Schedule(Grace, new StarvationCheck(world, process, HookSwitch.Outside(Caller.InUsersCode)));
        }
    }

    public void Happen()
    {
        if (process is { BlockedInPool: > MaxThreads, IsDead: false, Held: null })
        {
            world.End(new Escaped($"{process.Title} blocks {process.BlockedInPool:N0} threads of the pool{caller}. That starves a real "
                + "pool, but not a simulated one: use await, or PipeTo."));
        }
    }
}
