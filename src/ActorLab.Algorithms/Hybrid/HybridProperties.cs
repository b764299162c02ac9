using ActorLab.Core;

namespace ActorLab.Algorithms.Hybrid;

/// <summary>What hybrid clocks promise, however wrong the physical clocks are.</summary>
public static class HybridProperties
{
    public const string ClockCondition = "Clock Condition";

    public const string CloseToPhysicalTime = "Close To Physical Time";

    internal static Observer<Events> Observer { get; } = new("events", new Events(default, IsOrdered: true), Observe);

    internal static Seq<Property> For(long maxOffset) =>
    [
        new Property.Always(ClockCondition, "An event has a higher timestamp than every event that happened before it.", world => world.Observed(Observer).IsOrdered)
        {
            Covers = Coverage.Answers,
            Assumes = Premise.CrashFaults,
            Explain = LastEvents,
        },
        new Property.Always(
            CloseToPhysicalTime, "A timestamp is never behind its node's clock, nor more than the maximum offset ahead of that clock's highest reading.",
            world => world.All<HybridState>().All(one => one.State.Disk.Clock.Wall >= one.State.Disk.Physical)
                && world.Observed(Observer).Last.Values.All(last => last.Stamp.Wall <= last.HighestPhysical + maxOffset))
        {
            Covers = Coverage.Answers,
            Assumes = Premise.CrashFaults,
            Explain = LastEvents,
        },
        new Property.Sometimes(
            "The Counter Is Needed", "Physical time alone would not have ordered two events.",
            world => world.All<HybridState>().Any(one => one.State.Disk.Clock is { Wall: > 0, Logical: > 0 })),
    ];

    /// <summary>Happened-before is transitive, so it is enough to compare each event with its direct causes.</summary>
    private static Events Observe(Events events, Happening turn)
    {
        var disk = ((HybridState)turn.After).Disk;
        if (!events.Last.ContainsKey(turn.Where))
        {
            return events with { Last = events.Last.Set(turn.Where, (disk.Clock, disk.Clock.Wall)) };
        }

        if (turn.Input is not Input.Deliver { Message: Invoke } && !turn.Effects.Any(effect => effect is Effect.Send { Message: HybridMessage.Accepted }))
        {
            return events;
        }

        var (last, highest) = events.Last[turn.Where];
        var cause = turn.Input is Input.Deliver { Message: HybridMessage.Stamped(var sent) } && sent > last ? sent : last;
        var isOrdered = cause == default || disk.Clock > cause; // a first event has no cause
        return new Events(events.Last.Set(turn.Where, (disk.Clock, Math.Max(highest, disk.Physical))), events.IsOrdered && isOrdered);
    }

    internal sealed record Events(Map<Address, (HybridClock Stamp, long HighestPhysical)> Last, bool IsOrdered);

    private static string LastEvents(IWorld world) => string.Join("; ", world.All<HybridState>().Select(one =>
        $"{one.Address.Node} last stamped {one.State.Disk.Clock}, when its clock showed {ClockText.Moment(one.State.Disk.Physical)}"));
}
