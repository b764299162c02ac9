namespace ActorLab.Seeded;

/// <summary>Work that may run now.</summary>
/// <param name="Owner">Its process.</param>
/// <param name="Work">An item of the thread pool, a task, an action, or a thread that has waited.</param>
/// <param name="IsUsers">Whether the user's own code has queued it. Most work is that of libraries, so this gets more stalls.</param>
/// <param name="Ticket">Null in a run without a <see cref="Trail"/>.</param>
/// <param name="Cause">See <see cref="World.Cause"/>.</param>
public readonly record struct ReadyWork(
    SimulatedProcess Owner, object Work, bool IsUsers = false, Ticket? Ticket = null, Act? Cause = null)
{
    /// <summary>The same object for all steps of one mailbox, thread or asynchronous method.</summary>
    public object Lane => (Work as IBlockedThread)?.Strand ?? Work;
}

internal interface IBlockedThread
{
    Strand Strand { get; }
}

/// <summary>
/// Chooses the steps of one run. This class is <see cref="Strategy.Uniform"/>, and each other strategy changes a part of it. All stalls
/// of a run share one budget, so no strategy makes a machine slower than <see cref="Scheduling.MaxStall"/> at once, and a tenth overall.
/// </summary>
public class Scheduler(World world, long seed, TimeSpan maxStall)
{
    private const int TicksPerStalledTick = 10;

    private Dice _dice = new((ulong)seed);

    /// <summary>When the budget of stalls is full again.</summary>
    private TimeSpan _fullAt;

    /// <summary>How long the next step takes.</summary>
    public virtual long StepTicks => TimeSpan.TicksPerMicrosecond;

    /// <summary>The sum of all stalls so far.</summary>
    public TimeSpan Stalled { get; protected set; }

    protected World World => world;

    protected TimeSpan MaxStall => maxStall;

    protected ref Dice Dice => ref _dice;

    public static Scheduler For(World world, long seed, Scheduling scheduling) => scheduling.Strategy switch
    {
        _ when scheduling.FirstCome is { } plan => new FirstComeScheduler(world, plan),
        Strategy.Priorities => new PriorityScheduler(world, seed, scheduling.MaxStall),
        Strategy.Starve => new StarvingScheduler(world, seed, scheduling.MaxStall),
        Strategy.Stalls => new StallingScheduler(world, seed, scheduling.MaxStall),
        Strategy.Threads => new ThreadScheduler(world, seed, scheduling.MaxStall),
        _ => new Scheduler(world, seed, scheduling.MaxStall),
    };

    /// <returns>The place of the work that goes next.</returns>
    public virtual int Choose(List<ReadyWork> ready) => ready.Count == 1 ? 0 : (int)_dice.Below(ready.Count);

    /// <summary>How long the chosen work of a program waits before it is ready again; zero to run it.</summary>
    public virtual TimeSpan StallOf(ReadyWork chosen) => TimeSpan.Zero;

    /// <summary>How much later a packet arrives on another host.</summary>
    public virtual TimeSpan LagOf(string from, string to) => TimeSpan.Zero;

    /// <summary>Whether the running thread loses its turn at this place in its code.</summary>
    public virtual bool Preempts(int place) => false;

    /// <summary>Takes a stall from the budget.</summary>
    /// <returns>Zero while the budget is not full.</returns>
    protected TimeSpan DrawStall()
    {
        if (world.Now < _fullAt)
        {
            return TimeSpan.Zero;
        }

        // A third are as long as they may be, because a long stall lets every timer through that a short one does.
        var stall = _dice.Below(3) switch
        {
            0 => maxStall,
            1 => _dice.UpTo(maxStall),
            _ => _dice.UpTo(maxStall / 10),
        };
        _fullAt = world.Now + (stall * TicksPerStalledTick);
        Stalled += stall;
        return stall;
    }
}
