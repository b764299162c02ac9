using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>The commands of <c>clocks</c> that real and simulated nodes share, and their answers. Times are in microseconds.</summary>
internal static class ClockSyntax
{
    public const string AllOnTime = "all clocks are on time";

    public static Command Skew => FaultSyntax.Of(
        "clocks skew n2 300ms", "Sets a node's clock ahead of true time, or behind it.",
        Owner, Parameter.Text("offset", "such as 300ms, or -2s for a clock that is behind", 20));

    public static Command Drift => FaultSyntax.Of(
        "clocks drift n2 200", "Makes a node's clock run fast or slow from now on.", Owner,
        Parameter.Integer("ppm", "microseconds gained each second; negative to lose them")
            .Between(-ClockPlan.MaxDrift, ClockPlan.MaxDrift));

    public static Command Bound => FaultSyntax.Of(
        "clocks bound 400ms", "Tells all roles how far off their clocks can be.",
        Parameter.Duration("epsilon", "half the width of the interval that roles read").Between(TimeSpan.Zero, ClockPlan.MaxOffset),
        Parameter.Flag("force", "accept a bound below the actual skew"));

    public static Command Show => FaultSyntax.Of("clocks show", "Shows each clock's skew and drift, and whether the bound holds.");

    public static Command Reset => FaultSyntax.Of("clocks reset", "Sets all clocks right, and restores the configured bound.");

    private static Parameter Owner => Parameter.Node("node", "whose clock");

    public static string Describe(ClockSkew clock)
    {
        var drifting = $" and {(clock.Drift > 0 ? "gains" : "loses")} {ClockText.Span(Math.Abs(clock.Drift))} a second";
        return $"the clock of {clock.Node} is {ClockText.Offset(clock.Offset)}{(clock.Drift == 0 ? "" : drifting)}";
    }

    public static string BoundIs(long bound) => $"the bound is {ClockText.Span(bound)}";

    /// <exception cref="BadInput">A clock is off by more than the bound, and it is not forced.</exception>
    public static long ReadBound(CommandContext c, List<ClockSkew> clocks)
    {
        var bound = (long)Math.Round(c.Duration("epsilon").TotalMicroseconds);
        if (!c.Flag("force") && WorstBeyond(bound, clocks) is { } worst)
        {
            throw new BadInput($"A bound of {ClockText.Span(bound)} is below the actual skew, as {worst}: "
                + "choose a larger one, or add --force to break it on purpose.");
        }

        return bound;
    }

    public static void ShowTable(CommandContext c, List<ClockSkew> clocks, long bound, string? source)
    {
        c.Table(["node", "clock", Column.Right("drift in ppm"), "within the bound"], clocks.Select(Cell[] (clock) =>
        [
            Cell.Strong(clock.Node.Name), ClockText.Offset(clock.Offset), clock.Drift,
            Math.Abs(clock.Offset) <= bound ? Cell.Good(true) : Cell.Bad(false),
        ]));
        c.Line($"{BoundIs(bound)}{(source is null ? "" : $"; {source} corrects the clocks while it runs")}");
    }

    public static void ShowChange(CommandContext c, string what, List<ClockSkew> clocks, long bound, string? source)
    {
        c.Line(what);
        if (WorstBeyond(bound, clocks) is { } worst)
        {
            var remedy = source is null ? "" : $" It is up to {source} to correct that.";
            c.Line($"The bound of {ClockText.Span(bound)} is broken: {worst}.{remedy}", Tone.Warn);
        }
    }

    /// <summary>A clause about the worst clock; null if all are within the bound.</summary>
    private static string? WorstBeyond(long bound, List<ClockSkew> clocks) =>
        clocks.MaxBy(clock => Math.Abs(clock.Offset)) is { } worst && Math.Abs(worst.Offset) > bound
            ? $"{worst.Node} is {ClockText.Offset(worst.Offset)}"
            : null;
}
