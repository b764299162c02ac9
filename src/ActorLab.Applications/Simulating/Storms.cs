using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Lab;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>
/// Draws the storm of a seed. Under <c>all</c>, each seed has its own few kinds of faults at its own rates: a mistake that needs three
/// cuts in a row hides in storms that always have some of everything (Groce and others, "Swarm testing", 2012).
/// </summary>
internal static class Storms
{
    private const string All = "all", None = "none", Clock = "clock", Aimed = "aimed";
    private const int FaultsPerStorm = 5;

    /// <summary>
    /// Before the first fault, each workload gets a write. So a storm that leaves no calm moment still has something to lose.
    /// </summary>
    private static readonly TimeSpan Opening = TimeSpan.FromSeconds(1);

    /// <summary>Each kind, with its share of the faults.</summary>
    private static readonly (string Name, int Weight)[] Kinds =
    [
        ("partition", 3), ("partition.isolate", 3), ("crash", 2), ("stop", 1), ("pause", 1), ("slow", 1),
        ("journal.slow", 1), ("journal.fail", 1), ("crash.write", 1),
    ];

    /// <summary>Time for about five faults, and for the cluster to get over most of them.</summary>
    public static TimeSpan UsualTime(TimeSpan patience) => TimeSpan.FromSeconds(Math.Max(30, Math.Ceiling(6 * patience.TotalSeconds)));

    /// <param name="faults">What <c>--faults</c> says.</param>
    /// <param name="application">What they strike.</param>
    /// <param name="seed">Decides all.</param>
    /// <param name="time">None strikes after this.</param>
    /// <param name="patience">How long a cut must last before the cluster gives up on a node.</param>
    /// <param name="rate">Operations a second; null for the seed's own, from 0.5 to 2.</param>
    /// <exception cref="BadInput">The list makes no sense.</exception>
    public static Storm Draw(string faults, Application application, long seed, TimeSpan time, TimeSpan patience, double? rate)
    {
        var (dice, nodes) = (new Dice(~(ulong)seed), NodeId.Range(application.Nodes.Count).ToSet());
        var parts = faults.Split(',').Select(part => part.Trim()).ToList();
        if (parts.Count > 1 && parts.Contains(None))
        {
            throw new BadInput("--faults none cannot be combined with other faults.");
        }

        var isAll = parts.Remove(All);
        var (skews, aims) = (dice.Chance(0.25) && isAll, dice.Chance(0.6) && isAll);
        var skew = parts.Find(part => part.Split('=')[0] == Clock) ?? (skews ? Clock : null);
        var swarm = isAll ? Swarm(ref dice, UsualTime(patience)) : [];
        var listed = parts.Where(part => part != Aimed && part != skew)
            .Concat(swarm).DistinctBy(part => part.Split('=')[0]).DefaultIfEmpty(None);
        var plan = AppNemesis.Draw(string.Join(',', listed), nodes, seed, time, patience);
        plan = isAll ? InTurn(plan, patience) : plan;
        var later = plan.Schedule.Select(fault => fault.At > TimeSpan.Zero ? fault with { At = fault.At + Opening } : fault)
            .Where(fault => fault.At < time).ToList();

        // A fault of a journal does nothing unless something is written meanwhile.
        var writes = later.Where(
            fault => fault.Action is FaultAction.Journal or FaultAction.CrashAtWrite && !FaultSpans.IsRepair(fault.Action))
            .Select(fault => fault.At + TimeSpan.FromMilliseconds(100)).Where(at => at < time).Prepend(TimeSpan.Zero);
        return new Storm(
            seed, time, plan with { Schedule = [.. Skews(ref dice, skew, nodes), .. later] },
            aims || parts.Contains(Aimed) ? Aims(ref dice, time, patience, mayCut: parts.Contains(Aimed)) : [],
            Errands(ref dice, new AppWorkload(application), writes, time, rate ?? (0.5 * (1 << (int)dice.Below(3)))));
    }

    private static List<string> Swarm(ref Dice dice, TimeSpan period)
    {
        var chosen = new List<(string Name, int Weight)>();
        while (chosen.Count == 0)
        {
            foreach (var kind in Kinds)
            {
                chosen.AddRange(dice.Chance(0.4) && !chosen.Exists(one => kind.Name == $"{one.Name}.isolate") ? [kind] : []);
            }
        }

        // Faults that would overlap are left out later, so more are drawn.
        var each = period.TotalMilliseconds * chosen.Sum(kind => kind.Weight) / FaultsPerStorm * (0.4 + (dice.Below(50) / 100.0));
        return chosen.ConvertAll(kind => $"{kind.Name}={(long)Math.Clamp(each / kind.Weight, 100, 3_600_000)}ms");
    }

    /// <summary>
    /// Leaves out each fault of a member or a link that comes before the cluster has got over the last. Akka's resolver promises nothing
    /// if the picture changes while it decides, and a search that stops at that would hide the application's own mistakes.
    /// </summary>
    private static FaultPlan InTurn(FaultPlan plan, TimeSpan patience)
    {
        var (kept, calmAt) = (new List<ScriptedFault>(), TimeSpan.Zero);
        foreach (var fault in FaultSpans.FaultsOf(plan))
        {
            if (fault.Action is FaultAction.Journal or FaultAction.Slow or FaultAction.Messages)
            {
                kept.Add(fault);
            }
            else if (fault.At >= calmAt)
            {
                kept.Add(fault);
                var repair = plan.Schedule.FirstOrDefault(later =>
                    later.At >= fault.At && FaultSpans.IsRepair(later.Action) && FaultSpans.Ends(fault.Action, later.Action));
                calmAt = repair is null ? TimeSpan.MaxValue : repair.At + patience;
            }
        }

        return FaultSpans.Keeping(plan, kept);
    }

    /// <summary>Each clock is off by a constant amount from the start, as on hosts whose time service has failed.</summary>
    private static List<ScriptedFault> Skews(ref Dice dice, string? fault, Set<NodeId> nodes)
    {
        var (skews, most) = (new List<ScriptedFault>(), TimeSpan.FromSeconds(1));
        if (fault?.Split('=', 2) is [_, var text] && !(Durations.TryParse(text, out most) && most > TimeSpan.Zero && most.TotalHours <= 1))
        {
            throw new BadInput($"clock needs how far a clock may be off, up to 1h, not \"{SafeText.Shorten(text, 40)}\".");
        }

        foreach (var node in fault is null ? [] : nodes.Skip(1))
        {
            skews.Add(new(TimeSpan.Zero, new FaultAction.Clock(node, Millis(dice.UpTo(2 * most) - most), TimeSpan.Zero)));
        }

        return skews;
    }

    private static Seq<Aim> Aims(ref Dice dice, TimeSpan time, TimeSpan patience, bool mayCut)
    {
        var aims = new List<Aim>();
        for (var count = 1 + dice.Below(2); count > 0; count--)
        {
            var (when, does) = dice.Below(6) switch
            {
                < 3 => (Moment.Decision, Blow.Heal),
                var other => ((Moment)(other - 3), dice.Chance(0.5) && mayCut ? Blow.Isolate : Blow.Crash),
            };
            var delay = dice.UpTo(TimeSpan.FromMilliseconds(does == Blow.Heal ? 1_500 : 300));
            aims.Add(new Aim(Opening + Millis(dice.UpTo(time / 2)), when, Millis(delay), does, Millis(dice.UpTo(2 * patience))));
        }

        return [.. aims.DistinctBy(aim => aim.When)];
    }

    /// <summary>A write to each workload at the given times, and bursts, so that operations overlap although they are few.</summary>
    private static Seq<Errand> Errands(ref Dice dice, AppWorkload workload, IEnumerable<TimeSpan> writes, TimeSpan time, double rate)
    {
        const int largestBurst = 4;
        var (errands, between) = (new List<Errand>(), TimeSpan.FromSeconds((1 + largestBurst) / rate));
        var clients = workload.Clients.Count;
        foreach (var (at, place) in writes.SelectMany(_ => Enumerable.Range(0, workload.Count), (at, place) => (at, place)))
        {
            errands.Add(new(at, (int)dice.Below(clients), errands.Count, (int)dice.Below(int.MaxValue)) { Writes = place });
        }

        for (var at = dice.UpTo(between / 2); at < time; at += dice.UpTo(between))
        {
            var client = (int)dice.Below(clients);
            for (var count = 1 + dice.Below(largestBurst); count > 0; count--)
            {
                client = dice.Chance(0.5) ? client : (int)dice.Below(clients);
                errands.Add(
                    new(Millis(at + dice.UpTo(TimeSpan.FromMilliseconds(30))), client, errands.Count, (int)dice.Below(int.MaxValue)));
            }

            if (errands.Count > Storm.MaxOperations)
            {
                throw new BadInput($"A simulated run has at most {Storm.MaxOperations:N0} operations: choose a lower --rate or --time.");
            }
        }

        return [.. errands.OrderBy(errand => errand.At)];
    }

    private static TimeSpan Millis(TimeSpan time) => TimeSpan.FromMilliseconds((long)time.TotalMilliseconds);
}
