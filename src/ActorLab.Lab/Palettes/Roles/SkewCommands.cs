using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>The commands of <c>clocks</c> that change what <c>turn.Clock</c> shows.</summary>
internal sealed class SkewCommands(NodeSurvey survey, FaultPlans faults, ScenarioBoard board, NodeLimits limits)
{
    private const string Local = "local";

    public IReadOnlyList<Command> All =>
    [
        ClockSyntax.Skew with { Handler = (c, stopped) => Set(c, ClockOffset.Parse(c.Text("offset")), null, stopped) },
        ClockSyntax.Drift with { Handler = (c, stopped) => Set(c, null, c.Integer("ppm"), stopped) },
        ClockSyntax.Bound with { Handler = Bound },
        new("source", "Lets a running time service correct the clocks of all other scenarios.")
        {
            Parameters = [Parameter.Text("scenario", $"the time service, or {Local} for each node's own clock", 100)],
            Example = $"clocks source {Local}",
            Handler = Source,
        },
        ClockSyntax.Show with { Handler = Handlers.AtOnce(c => ClockSyntax.ShowTable(c, ClocksNow(), Epsilon, Plan.Source)) },
        ClockSyntax.Reset with { Handler = (c, stopped) => Change(c, ClockSyntax.AllOnTime, _ => ClockPlan.None, stopped) },
    ];

    private ClockPlan Plan => faults.Current.Clocks;

    private long Epsilon => (long)(Plan.Bound ?? limits.ClockUncertainty).TotalMicroseconds;

    /// <summary>What is null keeps its present value.</summary>
    private Task Set(CommandContext c, long? offset, long? drift, CancellationToken stopped)
    {
        var before = Plan.SkewOf(new NodeId(c.Node("node")));
        var now = TraceRing.Now;
        var skew = new ClockSkew(before.Node, offset ?? before.OffsetAt(now), drift ?? before.Drift, now);
        return Change(c, ClockSyntax.Describe(skew), plan => plan.With(skew), stopped);
    }

    private Task Bound(CommandContext c, CancellationToken stopped)
    {
        var bound = ClockSyntax.ReadBound(c, ClocksNow());
        return Change(c, ClockSyntax.BoundIs(bound), plan => plan with { Bound = TimeSpan.FromMicroseconds(bound) }, stopped);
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

    private async Task Change(CommandContext c, string what, Func<ClockPlan, ClockPlan> edit, CancellationToken stopped)
    {
        var (_, missing) = await faults.Change(what, plan => plan with { Clocks = edit(plan.Clocks) }, stopped).ConfigureAwait(false);
        ClockSyntax.ShowChange(c, what, ClocksNow(), Epsilon, Plan.Source);
        if (missing.Count > 0)
        {
            c.Line($"Not yet confirmed by {string.Join(", ", missing)}; the lab keeps trying.", Tone.Warn);
        }
    }

    private List<ClockSkew> ClocksNow()
    {
        var now = TraceRing.Now;
        return [.. survey.Ids.Select(Plan.SkewOf).Select(skew => new ClockSkew(skew.Node, skew.OffsetAt(now), skew.Drift, now))];
    }
}
