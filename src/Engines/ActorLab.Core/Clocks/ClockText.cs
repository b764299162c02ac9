namespace ActorLab.Core;

/// <summary>Microseconds as people read them.</summary>
public static class ClockText
{
    /// <summary>A length of time, such as <c>1.5 ms</c> or <c>20 s</c>.</summary>
    public static string Span(long micros) => Math.Abs(micros) < 10_000_000
        ? FormattableString.Invariant($"{micros / 1000m:0.###} ms")
        : FormattableString.Invariant($"{micros / 1_000_000m:0.###} s");

    /// <summary>An offset, such as <c>300 ms ahead</c>.</summary>
    public static string Offset(long micros) => micros == 0 ? "on time" : $"{Span(Math.Abs(micros))} {(micros > 0 ? "ahead" : "behind")}";

    /// <summary>A time of day in UTC. The checker and the simulator count from zero, so their times are shown as spans.</summary>
    public static string Moment(long micros) => micros < TimeSpan.MicrosecondsPerDay
        ? Span(micros)
        : FormattableString.Invariant($@"{TimeSpan.FromMicroseconds(micros % TimeSpan.MicrosecondsPerDay):hh\:mm\:ss\.ffffff}");
}
