using ActorLab.Cluster;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>A fault that struck a lab, or the end of one.</summary>
/// <param name="At">See <see cref="TraceRing.Now"/>.</param>
/// <param name="Subject">A node, the cuts or the rules: the next fault with the same subject replaces this one.</param>
/// <param name="Action">What a plan would say to do the same.</param>
internal sealed record DatedFault(long At, string Subject, FaultAction Action)
{
    /// <summary>What is wrong from then on, in a word or two; null if this is a repair.</summary>
    public string? Trouble => Action switch
    {
        FaultAction.Crash => $"{Subject} down",
        FaultAction.Pause => $"{Subject} paused",
        FaultAction.Clock and not FaultAction.Clock { Offset.Ticks: 0, DriftPerSecond.Ticks: 0 } => $"{Subject} wrong",
        FaultAction.Cut => "cut",
        FaultAction.Flap => "flapping",
        FaultAction.SetLinks { Rules.IsEmpty: false } or FaultAction.Messages { Rules.IsEmpty: false } => Subject,
        _ => null,
    };
}

/// <summary>The faults of a lab so far, no matter whether a page, pbm or a plan asked for them.</summary>
internal sealed class FaultDiary(Supervisor supervisor, FaultPlans plans)
{
    public const string Cuts = "cuts";

    /// <summary>The starts, pauses and ends of all processes, in order.</summary>
    public IEnumerable<TraceLine> Lives() => supervisor.Names.SelectMany(supervisor.Lives.Of).OrderBy(line => line.At);

    public IReadOnlyList<DatedFault> All()
    {
        var nodes = supervisor.Names.Select(name => new NodeId(name)).ToSet();
        return [.. Lives().Select(OfNode).Concat(OfEdits(plans.Edits, nodes)).OrderBy(fault => fault.At)];
    }

    /// <summary>The faults that were in force at some time in a span, as the premises of properties read them.</summary>
    public FaultsSoFar Between(long from, long to, TimeSpan clockBound)
    {
        var actions = InForceFrom(All(), from).Where(fault => fault.At <= to).Select(fault => fault.Action).ToList();
        return new FaultsSoFar
        {
            Stopped = actions.OfType<FaultAction.Crash>().Select(crash => crash.Node)
                .Concat(actions.OfType<FaultAction.Pause>().Select(pause => pause.Node)).ToSet(),
            WrongClocks = actions.OfType<FaultAction.Clock>().Where(clock => clock.Offset.Duration() > clockBound)
                .Select(clock => clock.Node).ToSet(),
            LostMessages = actions.Exists(action => action is FaultAction.Cut or FaultAction.Flap)
                || actions.OfType<FaultAction.SetLinks>().SelectMany(links => links.Rules).OfType<LinkRule.Drop>().Any(),
            RepeatedMessages = actions.OfType<FaultAction.SetLinks>().SelectMany(links => links.Rules).OfType<LinkRule.Duplicate>().Any(),
        };
    }

    /// <summary>Those in force at a moment, and all later ones.</summary>
    public static IEnumerable<DatedFault> InForceFrom(IReadOnlyList<DatedFault> faults, long from) =>
        faults.Where(fault => fault.At < from).GroupBy(fault => fault.Subject, (_, same) => same.Last()).Where(fault => fault.Trouble is not null)
            .Concat(faults.Where(fault => fault.At >= from));

    public static IEnumerable<FaultBand> Bands(IReadOnlyList<DatedFault> faults, long since) =>
        from same in InForceFrom(faults, since).GroupBy(fault => fault.Subject)
        from one in same.Index()
        where one.Item.Trouble is not null
        orderby one.Item.At
        select new FaultBand(one.Item.At, same.ElementAtOrDefault(one.Index + 1)?.At, one.Item.Trouble!);

    /// <summary>A plan that does the same again, with its first fault at time zero.</summary>
    public static FaultPlan PlanOf(IReadOnlyList<DatedFault> faults) => FaultPlan.None with
    {
        Schedule = [.. faults.Take(FaultJson.MostScheduled).Select(fault => new ScriptedFault(TimeSpan.FromMilliseconds((fault.At - faults[0].At) / 1000), fault.Action))],
    };

    private static DatedFault OfNode(TraceLine line) => new(line.At, line.Where, line.Kind switch
    {
        "restart" => new FaultAction.Restart(new NodeId(line.Where)),
        "pause" => new FaultAction.Pause(new NodeId(line.Where)),
        "resume" => new FaultAction.Resume(new NodeId(line.Where)),
        _ => new FaultAction.Crash(new NodeId(line.Where)),
    });

    private static IEnumerable<DatedFault> OfEdits(IReadOnlyList<FaultEdit> edits, Set<NodeId> nodes)
    {
        var before = PartsOf(FaultPlan.None, null, nodes);
        foreach (var edit in edits)
        {
            var now = PartsOf(edit.Plan, edit.Flapping, nodes);
            foreach (var (subject, action) in now.Except(before))
            {
                yield return new DatedFault(edit.TraceTime, subject, action);
            }

            before = now;
        }
    }

    private static (string Subject, FaultAction Action)[] PartsOf(FaultPlan plan, Flapping? flapping, Set<NodeId> nodes) =>
    [
        (Cuts, flapping is not null ? new FaultAction.Flap(flapping.Links.Union(flapping.Still), flapping.Period)
            : plan.Cuts.IsEmpty ? new FaultAction.Heal() : new FaultAction.Cut(plan.Cuts)),
        ("rules", new FaultAction.SetLinks(plan.Links)),
        ("rates", new FaultAction.Messages(plan.Messages)),
        .. nodes.Select(plan.Clocks.SkewOf).Select(skew =>
            ($"{skew.Node}'s clock", new FaultAction.Clock(skew.Node, TimeSpan.FromMicroseconds(skew.Offset), TimeSpan.FromMicroseconds(skew.Drift)))),
    ];
}
