namespace ActorLab.Cluster;

/// <summary>A node's physical clock: the machine's, made as wrong as the fault plan says. Timers and traces are not affected.</summary>
/// <param name="node">Whose clock.</param>
/// <param name="bound">Applies unless the plan has one.</param>
internal sealed class NodeClock(LabNode node, TimeSpan bound)
{
    /// <summary>What it shows, in microseconds since the Unix epoch.</summary>
    public long Now => Shown(Plan);

    private ClockPlan Plan => node.FaultPlan.Clocks;

    /// <summary>What <c>turn.Clock</c> gives the roles of a scenario.</summary>
    public ClockInterval Read(string scenario)
    {
        var plan = Plan;
        var source = plan.Source is { } name && name != scenario
            ? node.Find(name)?.Roles.Select(role => role.DurableState).OfType<ITimeSource>().FirstOrDefault()
            : null;
        var (now, error) = (Shown(plan), (long)(plan.Bound ?? bound).TotalMicroseconds);
        return source?.IntervalAt(now) ?? new ClockInterval(now - error, now + error);
    }

    private long Shown(ClockPlan plan)
    {
        var now = TraceRing.Now;
        return plan.Skews.IsEmpty ? now : now + plan.SkewOf(node.Node).OffsetAt(now);
    }
}
