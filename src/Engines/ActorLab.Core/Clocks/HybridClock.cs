namespace ActorLab.Core;

/// <summary>
/// Kulkarni, Demirbas, Madeppa, Avva and Leone, Logical Physical Clocks, 2014: a timestamp that orders causes before their
/// effects, as a <see cref="LamportClock"/> does, and stays close to physical time.
/// </summary>
/// <param name="Wall">The paper's l: the highest physical time heard of, in microseconds.</param>
/// <param name="Logical">The paper's c: orders the events that have the same <paramref name="Wall"/>.</param>
public readonly record struct HybridClock(long Wall, long Logical) : IComparable<HybridClock>
{
    /// <summary>The timestamp of a local event or a send.</summary>
    public HybridClock Tick(long physical) => physical > Wall ? new(physical, 0) : new(Wall, Logical + 1);

    /// <summary>The timestamp of a receive. The paper's four cases come to one tick of the later clock.</summary>
    public HybridClock Receive(HybridClock sent, long physical) => (sent > this ? sent : this).Tick(physical);

    /// <summary>Whether a receiver must refuse this timestamp: accepting it would drag its clock into the future.</summary>
    public bool IsTooFarAhead(long physical, long maxOffset) => Wall > physical + maxOffset;

    public int CompareTo(HybridClock other) => (Wall, Logical).CompareTo((other.Wall, other.Logical));

    public override string ToString() => $"({ClockText.Moment(Wall)}, {Logical})";

    public static bool operator <(HybridClock left, HybridClock right) => left.CompareTo(right) < 0;

    public static bool operator >(HybridClock left, HybridClock right) => left.CompareTo(right) > 0;

    public static bool operator <=(HybridClock left, HybridClock right) => left.CompareTo(right) <= 0;

    public static bool operator >=(HybridClock left, HybridClock right) => left.CompareTo(right) >= 0;
}
