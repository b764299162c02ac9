using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>Nodes whose clocks can be set wrong. Times are in microseconds.</summary>
public interface IClockHost : IFaultHost
{
    /// <summary>How far off the roles take their clocks to be.</summary>
    long ClockBound { get; }

    /// <summary>Each node's clock, with its offset as it is now.</summary>
    List<ClockSkew> Clocks();

    /// <summary>The drift that stays when a node's clock is skewed.</summary>
    long LastingDriftOf(NodeId node);

    /// <summary>With null, the roles read their own clocks again, within the configured bound.</summary>
    Task<Injected> SetClockBound(TimeSpan? bound, string what, CancellationToken cancellationToken);
}

/// <summary>The commands of <c>clocks</c> that real and simulated nodes share.</summary>
public sealed class ClockFaultCommands(Func<IClockHost> host)
{
    public Command[] All =>
    [
        FaultSyntax.Of(
            "clocks skew n2 300ms", "Sets a node's clock ahead of true time, or behind it.",
            Owner, Parameter.Text("offset", "such as 300ms, or -2s for a clock that is behind", 20)) with { Handler = Skew },
        FaultSyntax.Of(
            "clocks drift n2 200", "Makes a node's clock run fast or slow from now on.", Owner,
            Parameter.Integer("ppm", "microseconds gained each second; negative to lose them")
                .Between(-ClockPlan.MaxDrift, ClockPlan.MaxDrift)) with { Handler = Drift },
        FaultSyntax.Of(
            "clocks bound 400ms", "Tells all roles how far off their clocks can be.",
            Parameter.Duration("epsilon", "half the width of the interval that roles read").Between(TimeSpan.Zero, ClockPlan.MaxOffset),
            Parameter.Flag("force", "accept a bound below the actual skew")) with { Handler = Bound },
        FaultSyntax.Reading("clocks show", "Shows each clock's skew and drift, and whether the bound holds.") with { Handler = Show },
        FaultSyntax.Of("clocks reset", "Sets all clocks right, and restores the configured bound.") with { Handler = Reset },
    ];

    private static Parameter Owner => Parameter.Node("node", "whose clock");

    private string? Source => host().InForce.Clocks.Source;

    /// <summary>Waits for a change, and says whether it breaks the bound.</summary>
    public async Task Report(CommandContext c, string what, Task<Injected> change)
    {
        var injected = await change.ConfigureAwait(false);
        c.Line(what);
        if (WorstBeyond(host().ClockBound) is { } worst)
        {
            var remedy = Source is null ? "" : $" It is up to {Source} to correct that.";
            c.Line($"The bound of {ClockText.Span(host().ClockBound)} is broken: {worst}.{remedy}", Tone.Warn);
        }

        Injected.WarnOf(c, injected.Unconfirmed);
    }

    private Task Skew(CommandContext c, CancellationToken cancellationToken) =>
        Set(c, ClockOffset.Parse(c.Text("offset")), host().LastingDriftOf(new NodeId(c.Node("node"))), cancellationToken);

    private Task Drift(CommandContext c, CancellationToken cancellationToken) =>
        Set(c, host().Clocks().First(clock => clock.Node.Name == c.Node("node")).Offset, c.Integer("ppm"), cancellationToken);

    private Task Set(CommandContext c, long offset, long drift, CancellationToken cancellationToken)
    {
        var clock = new FaultAction.Clock(new NodeId(c.Node("node")), TimeSpan.FromMicroseconds(offset), TimeSpan.FromMicroseconds(drift));
        var drifting = $" and {(drift > 0 ? "gains" : "loses")} {ClockText.Span(Math.Abs(drift))} a second";
        var what = $"the clock of {clock.Node} is {ClockText.Offset(offset)}{(drift == 0 ? "" : drifting)}";
        return Report(c, what, host().Inject(new(clock) { What = what }, cancellationToken));
    }

    private Task Bound(CommandContext c, CancellationToken cancellationToken)
    {
        var bound = (long)Math.Round(c.Duration("epsilon").TotalMicroseconds);
        if (!c.Flag("force") && WorstBeyond(bound) is { } worst)
        {
            throw new BadInput($"A bound of {ClockText.Span(bound)} is below the actual skew, as {worst}: "
                + "choose a larger one, or add --force to break it on purpose.");
        }

        var what = $"the bound is {ClockText.Span(bound)}";
        return Report(c, what, host().SetClockBound(TimeSpan.FromMicroseconds(bound), what, cancellationToken));
    }

    /// <summary>The bound is restored last, so that no role has a wrong clock under a bound that is too small for it.</summary>
    private async Task Reset(CommandContext c, CancellationToken cancellationToken)
    {
        const string what = "all clocks are on time";
        FaultAction[] right = [.. host().Clocks().Select(clock => new FaultAction.Clock(clock.Node, TimeSpan.Zero, TimeSpan.Zero))];
        await host().Inject(new(right) { What = what }, cancellationToken).ConfigureAwait(false);
        await Report(c, what, host().SetClockBound(null, what, cancellationToken)).ConfigureAwait(false);
    }

    private Task Show(CommandContext c, CancellationToken cancellationToken)
    {
        var bound = host().ClockBound;
        c.Table(["node", "clock", Column.Right("drift in ppm"), "within the bound"], host().Clocks().Select(Cell[] (clock) =>
        [
            Cell.Strong(clock.Node.Name), ClockText.Offset(clock.Offset), clock.Drift,
            Math.Abs(clock.Offset) <= bound ? Cell.Good(true) : Cell.Bad(false),
        ]));
        c.Line($"the bound is {ClockText.Span(bound)}{(Source is null ? "" : $"; {Source} corrects the clocks while it runs")}");
        return Task.CompletedTask;
    }

    /// <summary>A clause about the worst clock; null if all are within the bound.</summary>
    private string? WorstBeyond(long bound) =>
        host().Clocks().MaxBy(clock => Math.Abs(clock.Offset)) is { } worst && Math.Abs(worst.Offset) > bound
            ? $"{worst.Node} is {ClockText.Offset(worst.Offset)}"
            : null;
}
