using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>The commands of <c>clocks</c> that change what <c>turn.Clock</c> shows.</summary>
internal sealed class SkewCommands(NodeSurvey survey, FaultPlans faults, ScenarioBoard board, NodeLimits limits)
{
    private const string Local = "local";

    private static readonly Parameter Node = FaultSyntax.ClockOwner;

    public IReadOnlyList<Command> All =>
    [
        FaultSyntax.Skew with { Handler = (c, stopped) => Set(c, ClockOffset.Parse(c.Text("offset")), null, stopped) },
        new("drift", "Makes a node's clock run fast or slow from now on.")
        {
            Parameters = [Node, Parameter.Integer("ppm", "microseconds gained each second; negative to lose them").Between(-ClockPlan.MaxDrift, ClockPlan.MaxDrift)],
            Example = "clocks drift n2 200",
            Handler = (c, stopped) => Set(c, null, c.Integer("ppm"), stopped),
        },
        FaultSyntax.Bound with { Handler = Bound },
        new("source", "Lets a running time service correct the clocks of all other scenarios.")
        {
            Parameters = [Parameter.Text("scenario", $"the time service, or {Local} for each node's own clock", 100)],
            Example = $"clocks source {Local}",
            Handler = Source,
        },
        new("show", "Shows each clock's skew and drift, and whether the bound holds.") { Example = "clocks show", Handler = Show },
        new("reset", "Sets all clocks right, and restores the configured bound.")
        {
            Example = "clocks reset",
            Handler = (c, stopped) => Change(c, "all clocks are on time", _ => ClockPlan.None, stopped),
        },
    ];

    private ClockPlan Plan => faults.Current.Clocks;

    private long Epsilon => (long)(Plan.Bound ?? limits.ClockUncertainty).TotalMicroseconds;

    /// <summary>What is null keeps its present value.</summary>
    private Task Set(CommandContext c, long? offset, long? drift, CancellationToken stopped)
    {
        var before = Plan.SkewOf(new NodeId(c.Node("node")));
        var now = TraceRing.Now;
        var skew = new ClockSkew(before.Node, offset ?? before.OffsetAt(now), drift ?? before.Drift, now);
        var drifting = skew.Drift == 0 ? "" : $" and {(skew.Drift > 0 ? "gains" : "loses")} {ClockText.Span(Math.Abs(skew.Drift))} a second";
        return Change(c, $"the clock of {skew.Node} is {ClockText.Offset(skew.Offset)}{drifting}", plan => plan.With(skew), stopped);
    }

    private Task Bound(CommandContext c, CancellationToken stopped)
    {
        var bound = (long)Math.Round(c.Duration("epsilon").TotalMicroseconds);
        return !c.Flag("force") && Beyond(bound) is { } worst
            ? throw new BadInput($"A bound of {ClockText.Span(bound)} is below the actual skew, as {worst}: choose a larger one, or add --force to break it on purpose.")
            : Change(c, $"the bound is {ClockText.Span(bound)}", plan => plan with { Bound = TimeSpan.FromMicroseconds(bound) }, stopped);
    }

    private Task Source(CommandContext c, CancellationToken stopped)
    {
        var name = c.Text("scenario");
        if (name == Local)
        {
            return Change(c, "each node reads its own clock", plan => plan with { Source = null }, stopped);
        }

        board.RequireRunning(name);
        return board.Build(name).Placements.Any(placement => placement.Role.StateType.IsAssignableTo(typeof(ITimeSource)))
            ? Change(c, $"{name} corrects the clocks", plan => plan with { Source = name }, stopped)
            : throw new BadInput($"{name} is not a time service: none of its roles has a state that is an {nameof(ITimeSource)}.");
    }

    private Task Show(CommandContext c, CancellationToken stopped)
    {
        var now = TraceRing.Now;
        c.Table(
            ["node", "clock", Column.Right("drift in ppm"), "within the bound"],
            from skew in survey.Ids.Select(Plan.SkewOf)
            let offset = skew.OffsetAt(now)
            select new[] { Cell.Strong(skew.Node.Name), ClockText.Offset(offset), skew.Drift, Math.Abs(offset) <= Epsilon ? Cell.Good(true) : Cell.Bad(false) });
        c.Line($"the bound is {ClockText.Span(Epsilon)}{(Plan.Source is { } source ? $"; {source} corrects the clocks while it runs" : "")}");
        return Task.CompletedTask;
    }

    private async Task Change(CommandContext c, string what, Func<ClockPlan, ClockPlan> edit, CancellationToken stopped)
    {
        var (_, missing) = await faults.Change(what, plan => plan with { Clocks = edit(plan.Clocks) }, stopped).ConfigureAwait(false);
        c.Line(what);
        if (Beyond(Epsilon) is { } worst)
        {
            c.Line($"The bound of {ClockText.Span(Epsilon)} is broken: {worst}.{(Plan.Source is { } source ? $" It is up to {source} to correct that." : "")}", Tone.Warn);
        }

        if (missing.Count > 0)
        {
            c.Line($"Not yet confirmed by {string.Join(", ", missing)}; the lab keeps trying.", Tone.Warn);
        }
    }

    /// <summary>A clause about the worst clock; null if all are within the bound.</summary>
    private string? Beyond(long bound) =>
        Plan.Skews.Select(skew => (skew.Node, Offset: skew.OffsetAt(TraceRing.Now))).Where(clock => Math.Abs(clock.Offset) > bound)
            .OrderByDescending(clock => Math.Abs(clock.Offset)).Select(clock => $"{clock.Node} is {ClockText.Offset(clock.Offset)}").FirstOrDefault();
}
