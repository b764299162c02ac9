using System.Text.Json.Serialization;
using MemoryPack;

namespace ActorLab.Core;

/// <summary>A range of durations, in microseconds and including both ends, from which a delay is drawn uniformly.</summary>
[MemoryPackable]
public readonly partial record struct Wait
{
    [JsonConstructor]
    internal Wait(long least, long most) => (Least, Most) = (least, most);

    /// <summary>The shortest duration, in microseconds.</summary>
    public long Least { get; }

    /// <summary>The longest duration, in microseconds.</summary>
    public long Most { get; }

    public static Wait Zero => default;

    /// <summary>Creates a range from its two ends, in microseconds.</summary>
    /// <exception cref="ArgumentException"><paramref name="least"/> is negative or greater than <paramref name="most"/>.</exception>
    public static Wait Micros(long least, long most) => least >= 0 && least <= most
        ? new Wait(least, most)
        : throw new ArgumentException(
            $"{least} to {most} microseconds is not a range of durations: write the smaller end first, from 0.");

    /// <summary>Creates a range from its two ends in milliseconds, each truncated to whole microseconds.</summary>
    public static Wait Millis(double least, double most) => Micros((long)(least * 1000), (long)(most * 1000));

    /// <summary>The range of delays after which a timer may expire.</summary>
    public static Wait Of(Timer timer) => Micros(
        timer.Earliest.Ticks / TimeSpan.TicksPerMicrosecond, timer.Latest.Ticks / TimeSpan.TicksPerMicrosecond);

    public override string ToString() => $"{Least}-{Most} µs";
}
