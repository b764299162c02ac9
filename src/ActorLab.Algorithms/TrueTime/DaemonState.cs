using ActorLab.Core;

namespace ActorLab.Algorithms.TrueTime;

/// <summary>True time was within <paramref name="Time"/> when the local clock showed <paramref name="At"/>.</summary>
public sealed record TimeFix(long At, ClockInterval Time)
{
    /// <summary>Section 3: a local clock is assumed to gain or lose at most 200 microseconds a second.</summary>
    public const long MaxDrift = 200;

    /// <summary>The most that a local clock can have drifted while it counted this long, rounded up.</summary>
    public static long DriftIn(long elapsed) => ((Math.Abs(elapsed) * MaxDrift) + 999_999) / 1_000_000;

    /// <summary>The interval moves with the local clock, and widens as it goes.</summary>
    public ClockInterval IntervalAt(long local)
    {
        var elapsed = local - At;
        return new ClockInterval(Time.Earliest + elapsed - DriftIn(elapsed), Time.Latest + elapsed + DriftIn(elapsed));
    }
}

/// <param name="SentAt">By the local clock.</param>
/// <param name="Votes">Where true time was at that moment, according to each master that has answered.</param>
public sealed record OpenPoll(long SentAt, Map<NodeId, ClockInterval> Votes);

/// <param name="Fix">From the last poll that succeeded.</param>
/// <param name="Outvoted">The masters that this poll showed to be wrong.</param>
/// <param name="Poll">Null between polls.</param>
/// <param name="Polls">How many it has begun since it booted.</param>
public sealed record DaemonState(TimeFix? Fix, Set<NodeId> Outvoted, OpenPoll? Poll, long Polls) : IInMemory, ITimeSource
{
    public ClockInterval? IntervalAt(long local) => Fix?.IntervalAt(local);
}
