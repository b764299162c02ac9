using ActorLab.Agent;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Seeded;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>
/// Draws the storm of a seed. Under <c>all</c>, each seed has its own few kinds of faults at its own rates: a mistake that needs three
/// cuts in a row hides in storms that always have some of everything (Groce and others, "Swarm testing", 2012).
/// </summary>
internal static class StormGenerator
{
    private const int FaultsPerStorm = 5;

    /// <summary>
    /// Before the first fault, each workload gets a write. So a storm that leaves no calm moment still has something to lose.
    /// </summary>
    private static readonly TimeSpan Opening = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan UsualClockOffset = TimeSpan.FromSeconds(1);

    /// <summary>Time for about five faults, and for the cluster to get over most of them.</summary>
    public static TimeSpan UsualTime(TimeSpan patience) => TimeSpan.FromSeconds(Math.Max(30, Math.Ceiling(6 * patience.TotalSeconds)));

    /// <param name="faults">What <c>--faults</c> says.</param>
    /// <param name="application">What they strike.</param>
    /// <param name="seed">Decides everything.</param>
    /// <param name="time">None strikes after this.</param>
    /// <param name="patience">How long a cut must last before the cluster gives up on a node.</param>
    /// <param name="rate">Operations a second; null for the seed's own, from 0.5 to 2.</param>
    /// <exception cref="BadInput">It would have too many operations.</exception>
    public static Storm Draw(FaultList faults, Application application, long seed, TimeSpan time, TimeSpan patience, double? rate)
    {
        var dice = StormDice.ForFaults(seed);
        var nodes = NodeId.Range(application.Nodes.Count).ToSet();
        var clock = faults.Find(FaultTable.ClockName);
        var aimed = faults.Find(FaultTable.AimedName);
        var hasSkews = (dice.Chance(0.25) && faults.HasAll) || clock is not null;
        var hasAims = (dice.Chance(0.6) && faults.HasAll) || aimed is not null;
        var services = application.Services.Select(host => new NodeId(host)).ToSet();
        if (services.IsEmpty && faults.Named.FirstOrDefault(one => one.Fault.StrikesServices) is { } stray)
        {
            throw new BadInput($"The fault {stray.Fault.Name} needs a service: give the description one with Service(host, handler).");
        }

        if (application.RedisUse == RedisUse.None && faults.Named.FirstOrDefault(one => one.Fault.NeedsRedis) is { } idle)
        {
            throw new BadInput($"The fault {idle.Fault.Name} {MachineFaults.NeedsOwnRedis}");
        }

        var swarm = faults.HasAll ? Swarm(ref dice, UsualTime(patience), application) : [];
        var timed = faults.Named.Where(one => one != clock && one != aimed).Concat(swarm).DistinctBy(one => one.Fault.Name);

        // The faults are moved behind the opening, so they are drawn for the time that is left after it.
        var left = time > Opening ? time - Opening : time;
        var pace = AppFaults.PaceFor(time, patience) with { Services = services, HasDatabase = application.Request.UsesPostgres };
        var plan = FaultPlanner.Draw(new FaultList(faults.Host, [.. timed]), pace, nodes, seed, left, isThinnedLater: faults.HasAll);
        plan = faults.HasAll ? OneAtATime(plan, patience) : plan;
        var later = plan.Schedule.Select(fault => fault.At > TimeSpan.Zero ? fault with { At = fault.At + Opening } : fault)
            .Where(fault => fault.At < time).ToList();

        var writes = later.Where(fault => !FaultSpans.IsRepair(fault.Action)).SelectMany(fault => WritesFor(fault, application))
            .Where(at => at > TimeSpan.Zero && at < time).Prepend(TimeSpan.Zero);
        var skews = hasSkews ? Skews(ref dice, clock?.Rate?.Time ?? UsualClockOffset, nodes) : [];
        return new Storm(
            seed, time, plan with { Schedule = [.. skews, .. later] },
            hasAims ? Aims(ref dice, time, patience, mayCut: aimed is not null) : [],
            Operations(ref dice, new AppWorkload(application), writes, time, rate ?? (0.5 * (1 << (int)dice.Below(3)))));
    }

    /// <summary>The faults that a storm may pick, without those that would have nothing to strike.</summary>
    public static IEnumerable<Fault> PossibleFor(Application application) => FaultTable.All.Where(fault => fault.StormWeight > 0)
        .Where(fault => !fault.StrikesServices || application.Services.Count > 0)
        .Where(fault => !fault.NeedsDatabase || application.Request.UsesPostgres)
        .Where(fault => !fault.NeedsRedis || application.RedisUse != RedisUse.None)
        .Where(fault => !fault.LosesWritesOfRedis || application.RedisUse != RedisUse.KeepsAllWrites)
        .Where(fault => !fault.NeedsJournal || application is { HasCluster: true, MayHaveJournal: true });

    /// <summary>The faults of stores and connections do nothing unless something is written meanwhile, or just before.</summary>
    private static IEnumerable<TimeSpan> WritesFor(ScriptedFault fault, Application application)
    {
        int[] millis = fault.Action switch
        {
            FaultAction.HostFault { Trouble: HostTrouble.LosesPower } => [-100],
            FaultAction.RedisFault { Trouble: RedisTrouble.Failover } => [-100],
            FaultAction.Database or FaultAction.HostFault { Trouble: HostTrouble.Resets } => [100, 200, 300], // several at once
            FaultAction.Slow when !application.HasCluster => [100, 200, 300], // no gossip meets it
            FaultAction.Journal or FaultAction.CrashAtWrite or FaultAction.Service or FaultAction.Plugin or FaultAction.RedisFault => [100],
            _ => [],
        };
        return millis.Select(after => fault.At + TimeSpan.FromMilliseconds(after));
    }

    /// <summary>Picks a few kinds of fault, with rates that give about five faults in a period.</summary>
    private static List<NamedFault> Swarm(ref Dice dice, TimeSpan period, Application application)
    {
        var possible = PossibleFor(application).Where(fault => fault.IsInAll(FaultHosts.SimulatedApplication)).ToList();
        var chosen = new List<Fault>();
        while (chosen.Count == 0)
        {
            foreach (var fault in possible)
            {
                // After partitions of any shape, naming one shape would take the others away.
                if (dice.Chance(0.4) && !chosen.Exists(one => fault.Name == $"{one.Name}.isolate"))
                {
                    chosen.Add(fault);
                }
            }
        }

        // Faults that would overlap are left out later, so more are drawn.
        var millis = period.TotalMilliseconds * chosen.Sum(fault => fault.StormWeight) / FaultsPerStorm * (0.4 + (dice.Below(50) / 100.0));
        return chosen.ConvertAll(fault =>
        {
            var every = Math.Clamp(
                millis / fault.StormWeight, FaultList.MinTimeBetweenEpisodes.TotalMilliseconds, FaultList.MaxTime.TotalMilliseconds);
            return new NamedFault(fault, new FaultRate(Time: TimeSpan.FromMilliseconds((long)every)));
        });
    }

    /// <summary>
    /// Leaves out each fault of a member or a link that comes before the cluster has got over the last. Akka's resolver promises nothing
    /// if the picture changes while it decides, and a search that stops at that would hide the application's own mistakes.
    /// </summary>
    public static FaultPlan OneAtATime(FaultPlan plan, TimeSpan patience)
    {
        var kept = new List<ScriptedFault>();
        var calmAt = TimeSpan.Zero;
        foreach (var fault in FaultSpans.FaultsOf(plan))
        {
            if (fault.Action is FaultAction.Journal or FaultAction.Service or FaultAction.Database or FaultAction.RedisFault
                or FaultAction.Slow or FaultAction.Messages or FaultAction.Plugin or FaultAction.Deploy)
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

    /// <summary>Each clock is off by a constant amount from the start, as on machines whose time service has failed.</summary>
    private static List<ScriptedFault> Skews(ref Dice dice, TimeSpan max, Set<NodeId> nodes)
    {
        var skews = new List<ScriptedFault>();
        foreach (var node in nodes.Skip(1))
        {
            skews.Add(new(TimeSpan.Zero, new FaultAction.Clock(node, Millis(dice.UpTo(2 * max) - max), TimeSpan.Zero)));
        }

        return skews;
    }

    private static Seq<AimedFault> Aims(ref Dice dice, TimeSpan time, TimeSpan patience, bool mayCut)
    {
        var aims = new List<AimedFault>();
        for (var count = 1 + dice.Below(2); count > 0; count--)
        {
            var (when, does) = dice.Below(6) switch
            {
                < 3 => (Moment.Decision, AimedAction.Heal),
                var other => ((Moment)(other - 3), dice.Chance(0.5) && mayCut ? AimedAction.Isolate : AimedAction.Crash),
            };
            var delay = dice.UpTo(TimeSpan.FromMilliseconds(does == AimedAction.Heal ? 1_500 : 300));
            aims.Add(new AimedFault(Opening + Millis(dice.UpTo(time / 2)), when, Millis(delay), does, Millis(dice.UpTo(2 * patience))));
        }

        return [.. aims.DistinctBy(aim => aim.When)];
    }

    /// <summary>A write to each workload at the given times, and bursts, so that operations overlap although they are few.</summary>
    private static Seq<ScheduledOperation> Operations(
        ref Dice dice, AppWorkload workload, IEnumerable<TimeSpan> writes, TimeSpan time, double rate)
    {
        const int largestBurst = 4;
        var operations = new List<ScheduledOperation>();
        var between = TimeSpan.FromSeconds((1 + largestBurst) / rate);
        var clients = workload.Clients.Count;
        foreach (var (at, place) in writes.SelectMany(_ => Enumerable.Range(0, workload.Count), (at, place) => (at, place)))
        {
            operations.Add(new(at, (int)dice.Below(clients), operations.Count, (int)dice.Below(int.MaxValue)) { Writes = place });
        }

        for (var at = dice.UpTo(between / 2); at < time; at += dice.UpTo(between))
        {
            var client = (int)dice.Below(clients);
            for (var count = 1 + dice.Below(largestBurst); count > 0; count--)
            {
                client = dice.Chance(0.5) ? client : (int)dice.Below(clients);
                operations.Add(
                    new(Millis(at + dice.UpTo(TimeSpan.FromMilliseconds(30))), client, operations.Count, (int)dice.Below(int.MaxValue)));
            }

            if (operations.Count > ScheduledOperation.MaxPerRun)
            {
                throw new BadInput(
                    $"A simulated run has at most {ScheduledOperation.MaxPerRun:N0} operations: choose a lower --rate or --time.");
            }
        }

        return [.. operations.OrderBy(operation => operation.At)];
    }

    private static TimeSpan Millis(TimeSpan time) => TimeSpan.FromMilliseconds((long)time.TotalMilliseconds);
}
