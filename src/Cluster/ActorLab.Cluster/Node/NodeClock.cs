namespace ActorLab.Cluster;

/// <summary>A node's physical clock: the machine's, made as wrong as the fault plan says. Timers and traces are not affected.</summary>
/// <param name="node">Whose clock.</param>
/// <param name="bound">Applies unless the plan has one.</param>
internal sealed class NodeClock(LabNode node, TimeSpan bound)
{
    /// <summary>What it shows, in microseconds since the Unix epoch.</summary>
    public long Now => Shown(Plan, TraceRing.Now);

    private ClockPlan Plan => node.FaultPlan.Clocks;

    /// <summary>What <c>turn.Clock</c> gives the roles of a scenario, in that scenario's time.</summary>
    public ClockInterval Read(string scenario, ScenarioTime time)
    {
        var (plan, real) = (Plan, TraceRing.Now);
        var now = Shown(plan, time.At(real));
        if (plan.Source is { } name && name != scenario && node.Find(name) is { } keeper
            && keeper.Roles.Select(role => role.DurableState).OfType<ITimeSource>().FirstOrDefault() is { } source)
        {
            // Either scenario may have been slowed down without the other.
            var ahead = time.At(real) - keeper.Time.At(real);
            if (source.IntervalAt(Shown(plan, keeper.Time.At(real))) is ClockInterval told)
            {
                return told.Latest == long.MaxValue ? told : new ClockInterval(told.Earliest + ahead, told.Latest + ahead);
            }
        }

        var error = (long)(plan.Bound ?? bound).TotalMicroseconds;
        return new ClockInterval(now - error, now + error);
    }

    private long Shown(ClockPlan plan, long now) => plan.Skews.IsEmpty ? now : now + plan.SkewOf(node.Node).OffsetAt(now);
}
