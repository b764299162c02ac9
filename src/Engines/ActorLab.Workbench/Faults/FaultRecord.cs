using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>The faults that a cluster has had, written down by whatever applies them or sees a node exit. Safe for any thread.</summary>
public sealed class FaultRecord
{
    private const int MaxKept = 10_000;

    private readonly Lock _lock = new();
    private readonly Queue<DatedFault> _added = new();
    private List<DatedFault>? _all;

    /// <summary>In order of time, without the actions that changed nothing. A list that was returned never changes.</summary>
    public IReadOnlyList<DatedFault> All
    {
        get
        {
            lock (_lock)
            {
                return _all ??= WithEnds(_added.OrderBy(fault => fault.At));
            }
        }
    }

    /// <summary>Those in force at a moment, and all later ones.</summary>
    public static IEnumerable<DatedFault> InForceFrom(IEnumerable<DatedFault> faults, long from) =>
        faults.Where(fault => fault.At >= from || ((fault.EndedAt ?? from) >= from && fault.Trouble is not null));

    public static IEnumerable<FaultBand> Bands(IEnumerable<DatedFault> faults, long since) =>
        from fault in InForceFrom(faults, since)
        where fault.Trouble is not null
        select new FaultBand(fault.At, fault.EndedAt, fault.Trouble!);

    /// <summary>An exit on another machine may be reported after a later fault.</summary>
    public void Add(long at, FaultAction action)
    {
        lock (_lock)
        {
            _all = null;
            _added.Enqueue(new DatedFault(at, action));
            if (_added.Count > MaxKept)
            {
                _added.Dequeue();
            }
        }
    }

    /// <summary>The faults that were in force at some time in a span, as the premises of properties read them.</summary>
    public FaultsSoFar Between(long from, long to, TimeSpan clockBound)
    {
        var actions = InForceFrom(All, from).Where(fault => fault.At <= to).Select(fault => fault.Action).ToList();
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

    /// <summary>
    /// A plan that does the same again, with its first fault at time zero. A file can neither starve a node nor take back a crash at a
    /// write, so it has the pauses and crashes that those have caused.
    /// </summary>
    public FaultPlan ToPlan()
    {
        var faults = All.Where(fault => fault.Action is not (FaultAction.Starve or FaultAction.CrashAtWrite or FaultAction.Disarm))
            .Take(FaultJson.MostScheduled).ToList();
        var schedule = faults.Select(fault => new ScriptedFault(TimeSpan.FromMilliseconds((fault.At - faults[0].At) / 1000), fault.Action));
        return FaultPlan.None with { Schedule = [.. schedule] };
    }

    private static List<DatedFault> WithEnds(IEnumerable<DatedFault> added)
    {
        var faults = new List<DatedFault>();
        var inForce = new List<int>();
        foreach (var fault in added)
        {
            var ended = inForce.FindAll(place => fault.Ends(faults[place]));
            var isRepair = fault.Trouble is null;
            var changesNothing = isRepair ? ended.Count == 0 : ended.Exists(place => faults[place].Action == fault.Action);
            if (changesNothing)
            {
                continue;
            }

            foreach (var place in ended)
            {
                faults[place] = faults[place] with { EndedAt = fault.At };
                inForce.Remove(place);
            }

            if (!isRepair)
            {
                inForce.Add(faults.Count);
            }

            faults.Add(fault);
        }

        return faults;
    }
}
