namespace ActorLab.Seeded;

/// <summary>How a run chooses among the steps that are ready. Each kind reaches orders that the others almost never do.</summary>
public enum Strategy
{
    /// <summary>Each is equally likely, so the chance that one waits for n others is about 2^-n.</summary>
    Uniform,

    /// <summary>Each mailbox, thread and task has a priority, which changes at a few points (Burckhardt and others, PCT, 2010).</summary>
    Priorities,

    /// <summary>One mailbox, node or link is slow for a while, and then another.</summary>
    Starve,

    /// <summary>Steps take longer, and now and then one waits, so that timers overtake messages.</summary>
    Stalls,

    /// <summary>Threads also switch in the middle of their work, and the pools are small.</summary>
    Threads,
}

/// <summary>Decides, together with a seed, the order of a run's steps.</summary>
/// <param name="Strategy">How they are chosen.</param>
/// <param name="MaxStall">The longest time for which work that is ready may wait.</param>
public sealed record Scheduling(Strategy Strategy, TimeSpan MaxStall)
{
    /// <summary>What a collection of garbage or a throttled container does to a busy machine.</summary>
    public static readonly TimeSpan UsualStall = TimeSpan.FromMilliseconds(250);

    public static readonly Scheduling Uniform = new(Strategy.Uniform, TimeSpan.Zero);

    /// <summary>Takes the place of the strategy; null to follow that.</summary>
    public FirstCome? FirstCome { get; init; }

    /// <summary>Whether the run has a <see cref="Trail"/>, as one in first-come order must.</summary>
    public bool HasTrail { get => field || FirstCome is not null; init; }

    /// <summary>See <see cref="Trail.RecordsTrace"/>.</summary>
    public bool RecordsTrace { get; init; }

    /// <summary>Seeds take the strategies in turn, and seed 1 is uniform.</summary>
    public static Strategy StrategyOf(long seed) => (Strategy)((ulong)(seed - 1) % (ulong)Enum.GetValues<Strategy>().Length);
}
