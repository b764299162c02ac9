using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>The switches that shape the schedules of a search.</summary>
/// <param name="Strategy">Null if the seeds take the strategies in turn.</param>
/// <param name="Stall">What <c>--stall</c> says; null if it is not given.</param>
public sealed record ScheduleOptions(Strategy? Strategy = null, TimeSpan? Stall = null)
{
    /// <inheritdoc cref="Scheduling.MaxStall"/>
    public TimeSpan MaxStall => Stall ?? Scheduling.UsualStall;

    public Scheduling SchedulingOf(long seed) => new(Strategy ?? Scheduling.StrategyOf(seed), MaxStall);
}
