using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Simulation;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <summary>
/// Draws the faults of a run beforehand, as a plan, for every host but the simulator of roles. The faults that the simulator has are
/// drawn by its own nemesis, on idle nodes. So a seed gives the same plan on any machine, and the simulator can play that plan too.
/// </summary>
public static class FaultPlanner
{
    private const int MaxDraws = 100;

    /// <summary>The plan of a seed, with at least one fault if the list allows any.</summary>
    /// <param name="faults">What was asked for.</param>
    /// <param name="pace">The host's rates and durations.</param>
    /// <param name="nodes">Whom the faults strike.</param>
    /// <param name="seed">Decides them.</param>
    /// <param name="time">None strikes after this.</param>
    /// <param name="scenario">The roles that are struck; null for other nodes.</param>
    /// <param name="clockError">How far a clock may be set off.</param>
    /// <param name="isThinnedLater">Whether the caller drops faults, so that more may be drawn than a plan holds.</param>
    /// <inheritdoc cref="FaultList.OptionsAt" path="/exception"/>
    public static FaultPlan Draw(
        FaultList faults, FaultPace pace, Set<NodeId> nodes, long seed, TimeSpan time,
        Scenario? scenario = null, TimeSpan clockError = default, bool isThinnedLater = false)
    {
        var options = faults.OptionsAt(pace, scenario);
        return faults.IsEmpty ? FaultPlan.None : WithAFault(seed, time, derived =>
        {
            var episodes = faults.EpisodesAt(pace)
                .SelectMany(one => Episodes(one.Fault, one.Every, pace, one.Fault.StrikesServices ? pace.Services : nodes, derived, time));
            var schedule = Draw(nodes, options, derived, time, clockError, isThinnedLater).Schedule.Concat(episodes);
            return FaultPlan.None with { Schedule = [.. schedule.Where(fault => fault.At < time).OrderBy(fault => fault.At)] };
        });
    }

    /// <summary>What the simulator's nemesis does under these options.</summary>
    /// <param name="nodes">Whom the faults strike.</param>
    /// <param name="faults">Which, and how often. Those of disks are ignored.</param>
    /// <param name="seed">Decides them.</param>
    /// <param name="time">None strikes after this.</param>
    /// <param name="clockError">How far a clock may be set off.</param>
    /// <param name="isThinnedLater">Whether the caller drops faults, so that more may be drawn than a plan holds.</param>
    /// <exception cref="BadInput">There are too many for a plan.</exception>
    public static FaultPlan Draw(
        Set<NodeId> nodes, FaultOptions faults, long seed, TimeSpan time, TimeSpan clockError, bool isThinnedLater = false)
    {
        var idle = new Scenario { Name = "idle", Placements = [.. nodes.Select(node => Placement.Of($"{node}/idle", new Idle()))] };
        var run = new SimulationRun(idle, new SimulationOptions
        {
            Seed = seed,
            VirtualTime = time,
            Faults = faults with { CrashInWrite = 0, SendsInCrash = 0, TornRecord = 0, DiskLies = 0, BitRot = 0 },
            ClockError = clockError,
            RecordDecisions = true,
        });
        while (run.Step())
        {
            if (!isThinnedLater && run.Now < time && run.RecordedFaults > FaultJson.MostScheduled)
            {
                throw TooMany($"{run.RecordedFaults:N0} faults in the first {Math.Ceiling(run.Now.TotalSeconds):N0} s");
            }
        }

        var always = Seq.Of<FaultAction>(
            new FaultAction.Messages(faults.Messages == MessageFaults.None ? [] : [new LinkFaults(null, null, faults.Messages)]),
            new FaultAction.Lose(faults.Loss),
            new FaultAction.Duplicate(faults.Duplication));
        return FaultPlan.None with
        {
            Schedule =
            [
                .. always.Where(action => !FaultSpans.IsRepair(action)).Select(action => new ScriptedFault(TimeSpan.Zero, action)),
                .. run.Result().Decisions!.Faults.Where(fault => fault.At < time)
                    .Select(fault => new ScriptedFault(
                        TimeSpan.FromMilliseconds((long)fault.At.TotalMilliseconds), ForProcesses(fault.Action))),
            ],
        };
    }

    /// <summary>
    /// The seed's own plan if it has a fault, and otherwise the first that has one among the plans of seeds derived from it. A fault in the
    /// last moments does not count, because the run may end before it strikes.
    /// </summary>
    /// <returns>The seed's own plan if none has a fault, as with partitions of a single node.</returns>
    public static FaultPlan WithAFault(long seed, TimeSpan time, Func<long, FaultPlan> draw)
    {
        var latest = time - TimeSpan.FromSeconds(Math.Min(1, time.TotalSeconds / 4));
        return Enumerable.Range(0, MaxDraws).Select(attempt => draw(seed ^ ((long)attempt << 48)))
            .FirstOrDefault(plan => FaultSpans.FaultsOf(plan).Any(fault => fault.At < latest)) ?? draw(seed);
    }

    /// <summary>Adds drawn faults to the plan that the user gave, for a run whose faults end at this time.</summary>
    /// <exception cref="BadInput">A fault comes after the end, or there are too many.</exception>
    public static FaultPlan Merge(FaultPlan given, IEnumerable<ScriptedFault> drawn, TimeSpan time)
    {
        if (given.Schedule.FirstOrDefault(fault => fault.At > time) is { } late)
        {
            throw new BadInput($"The fault plan has a fault at {Durations.Format(late.At)}, "
                + $"but the faults end at {Durations.Format(time)}: choose a longer --time.");
        }

        var plan = given with { Schedule = [.. given.Schedule.Concat(drawn).OrderBy(fault => fault.At)] };
        if (plan.Schedule.Count > FaultJson.MostScheduled)
        {
            throw TooMany($"{plan.Schedule.Count:N0} faults");
        }

        return plan;
    }

    /// <summary>Alternates a fault and its repair, as Jepsen does. The first strikes in the first half of the time.</summary>
    /// <param name="nodes">Whom the faults strike.</param>
    /// <param name="kind">A fault's <see cref="Fault.MaelstromName"/>.</param>
    /// <param name="seed">Decides them.</param>
    /// <param name="time">None strikes after this.</param>
    /// <param name="interval">The mean time from a fault to its repair, and from that to the next fault.</param>
    public static IEnumerable<ScriptedFault> ByTurns(Set<NodeId> nodes, string kind, long seed, TimeSpan time, TimeSpan interval)
    {
        var dice = new Random((int)(uint)Canonical.Fingerprint($"{seed} {kind}"));
        for (var at = Gap(time / 4 < interval ? time / 4 : interval); at < time && (nodes.Count > 1 || kind != "partition");)
        {
            var (order, healedAt) = (nodes.ToArray(), at + Gap(interval));
            dice.Shuffle(order);
            var struck = order[..((int[])[1, Math.Max(1, (order.Length - 1) / 2), (order.Length / 2) + 1, order.Length])[dice.Next(4)]];
            IEnumerable<(FaultAction Fault, FaultAction Repair)> pairs = kind switch
            {
                "partition" => [(new FaultAction.Cut(CutOf(order, dice.Next(4))), new FaultAction.Heal())],
                "kill" =>
                    [.. struck.Select(node => ((FaultAction)new FaultAction.Crash(node), (FaultAction)new FaultAction.Restart(node)))],
                _ => [.. struck.Select(node => ((FaultAction)new FaultAction.Pause(node), (FaultAction)new FaultAction.Resume(node)))],
            };
            foreach (var fault in pairs.Select(pair => new ScriptedFault(at, pair.Fault))
                .Concat(pairs.Select(pair => new ScriptedFault(healedAt, pair.Repair))).Where(fault => fault.At < time))
            {
                yield return fault;
            }

            at = healedAt + Gap(interval);
        }

        TimeSpan Gap(TimeSpan mean) => TimeSpan.FromMilliseconds(1 + (long)(2 * mean.TotalMilliseconds * dice.NextDouble()));
    }

    private static BadInput TooMany(string faults) =>
        new($"That would be {faults}, and a plan holds {FaultJson.MostScheduled:N0}: choose a shorter --time, or rarer faults.");

    /// <summary>Each fault has its own random stream, so that switching one off leaves the others where they were.</summary>
    private static IEnumerable<ScriptedFault> Episodes(
        Fault fault, TimeSpan every, FaultPace pace, Set<NodeId> nodes, long seed, TimeSpan time)
    {
        var random = RandomStream.Named(seed, $"faults/{fault.Name}");
        if (fault.ComesFirst)
        {
            yield return new ScriptedFault(TimeSpan.Zero, fault.Episode!(nodes[random.Next(nodes.Count)], random, pace.Usual).Begin);
            yield break;
        }

        var heldUntil = new Dictionary<NodeId, long>();
        var maxGap = Math.Max(1, 2 * (long)every.TotalMilliseconds);
        for (var millis = random.Between(1, maxGap); millis < time.TotalMilliseconds; millis += random.Between(1, maxGap))
        {
            var node = nodes[random.Next(nodes.Count)];
            var struck = fault.NeedsRedis ? nodes[0] : node; // there is one Redis, whichever node is drawn
            if (fault.MayOverlap || millis > heldUntil.GetValueOrDefault(struck))
            {
                var episode = fault.Episode!(node, random, pace.Usual);
                heldUntil[struck] = millis + (random.Between(episode.Lasts.Least, episode.Lasts.Most) / 1_000);
                yield return new ScriptedFault(TimeSpan.FromMilliseconds(millis), episode.Begin);
                if (episode.End is not null)
                {
                    yield return new ScriptedFault(TimeSpan.FromMilliseconds(heldUntil[struck]), episode.End);
                }
            }
        }
    }

    /// <summary>One node, less than a third, two halves, or a ring. Few nodes have no ring that cuts anything.</summary>
    private static Set<Link> CutOf(NodeId[] order, int shape)
    {
        var nodes = order.ToSet();
        var side = order[..(shape switch { 0 => 1, 1 => Math.Max(1, (order.Length - 1) / 3), _ => order.Length / 2 })].ToSet();
        var placeOf = nodes.Zip(order).ToDictionary();
        return shape == 3 && Partition.MajorityRing(nodes) is { IsEmpty: false } ring
            ? ring.Select(link => new Link(placeOf[link.From], placeOf[link.To])).ToSet()
            : Partition.Split(nodes, [side, nodes.Except(side)]);
    }

    /// <summary>What a crash leaves of a write is up to the real disk.</summary>
    private static FaultAction ForProcesses(FaultAction action) => action switch
    {
        FaultAction.Crash crash => new FaultAction.Crash(crash.Node),
        FaultAction.PowerCut => new FaultAction.PowerCut(),
        FaultAction.Cut { Links.IsEmpty: true } => new FaultAction.Heal(), // a split with all nodes on one side
        _ => action,
    };

    private sealed record Nothing : IInMemory;

    private sealed class Idle : IRole<Nothing, Nothing>
    {
        public Nothing Boot(Turn<Nothing> turn) => new();

        public Nothing Receive(Nothing state, Address sender, Nothing message, Turn<Nothing> turn) => state;
    }
}
