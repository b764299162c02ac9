using System.Diagnostics;

namespace ActorLab.Controller;

/// <summary>A machine's two clocks at one moment.</summary>
/// <param name="Wall">Its time of day.</param>
/// <param name="Timestamp">Its monotonic clock.</param>
/// <param name="Frequency">Ticks of that clock in a second.</param>
public sealed record ClockSample(DateTimeOffset Wall, long Timestamp, long Frequency)
{
    public static ClockSample Now() => new(DateTimeOffset.UtcNow, Stopwatch.GetTimestamp(), Stopwatch.Frequency);
}

/// <summary>Cristian's method: the other machine read its clock at some point of a round trip, so assume the middle.</summary>
public sealed record ClockComparison(ClockSample Sent, ClockSample Theirs, TimeSpan RoundTrip)
{
    /// <summary>How far the offset may be off, either way.</summary>
    public TimeSpan Error => RoundTrip / 2;

    /// <summary>How far their time of day is ahead of ours.</summary>
    public TimeSpan Offset => Theirs.Wall - Sent.Wall - Error;

    /// <summary>What our monotonic clock showed when theirs showed this.</summary>
    public long ToOurs(long timestamp) =>
        Sent.Timestamp + (long)((((double)(timestamp - Theirs.Timestamp) / Theirs.Frequency) + Error.TotalSeconds) * Sent.Frequency);
}

/// <summary>Follows another machine's clock by the quickest of the recent round trips.</summary>
internal sealed class MachineClock
{
    private const int Window = 40;

    private readonly Queue<ClockComparison> _recent = new();

    /// <summary>Null before the first reading.</summary>
    public ClockComparison? Best { get; private set; }

    public ClockComparison Add(ClockComparison reading)
    {
        if (Best is { } best && !Agree(best, reading))
        {
            _recent.Clear(); // the clock was set, or the machine slept or rebooted
        }

        _recent.Enqueue(reading);
        if (_recent.Count > Window)
        {
            _recent.Dequeue();
        }

        return Best = _recent.MinBy(one => one.RoundTrip)!;
    }

    private static bool Agree(ClockComparison one, ClockComparison other)
    {
        var (slack, timestamp) = (one.Error + other.Error, other.Theirs.Timestamp);
        return (one.Offset - other.Offset).Duration() <= slack
            && Math.Abs((double)one.ToOurs(timestamp) - other.ToOurs(timestamp)) <= slack.TotalSeconds * one.Sent.Frequency;
    }
}
