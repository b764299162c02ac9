using ActorLab.Core;

namespace ActorLab.Algorithms.Mutex;

/// <summary>What the paper promises of a critical section, and what that is good for.</summary>
public static class MutexProperties
{
    public const string MutualExclusion = "Mutual Exclusion";

    public const string RequestsInOrder = "Requests In Order";

    public const string NoIncrementIsLost = "No Increment Is Lost";

    public const string NoStarvation = "No Starvation";

    public static Seq<Property> All { get; } =
    [
        new Property.Always(
            MutualExclusion, "At most one process is inside the critical section.",
            world => Processes(world).Count(process => process.Disk.Phase == Phase.Inside) <= 1)
        {
            Covers = Coverage.When(
                "contested critical section",
                world => Seq.Of(Phase.Inside, Phase.Waiting).All(phase => Processes(world).Any(process => process.Disk.Phase == phase))),
            Assumes = Premise.CrashFaults,
        },
        new Property.Always(
            RequestsInOrder, "The process inside has an earlier request than any waiting process: a lower sequence number, or the same and a lower node.", AreInOrder)
        {
            Covers = Coverage.When(
                "request that waits while another is served",
                world => Seq.Of(Phase.Inside, Phase.Waiting).All(phase => Processes(world).Any(process => process.Disk.Phase == phase))),
            Assumes = Premise.CrashFaults,
            Explain = world => string.Join(", and ", world.All<MutexState>().Where(one => one.State.Disk.Phase != Phase.Outside)
                .Select(one => $"{one.Address.Node} {(one.State.Disk.Phase == Phase.Inside ? "is inside" : "waits")} "
                    + $"with request {one.State.Disk.Requests.Number()}")),
        },
        new Property.Always(
            NoIncrementIsLost, "The counter equals the number of increments.",
            world => world.All<CounterState>().All(counter => counter.State.Disk.Count == counter.State.Disk.Writes))
        {
            Covers = new("increment", world => world.All<CounterState>().Sum(counter => counter.State.Disk.Writes)),
            Assumes = Premise.CrashFaults,
            Explain = world => world.All<CounterState>()
                .Select(one => $"the counter is {one.State.Disk.Count} after {Counted.Of(one.State.Disk.Writes, "increment")}").First(),
        },
        new Property.Temporal(
            NoStarvation, "Every process that asks gets in eventually, unless a node stays down.",
            Formula.AlwaysEventually(new Formula.Now(
                "nobody waits, or a node is down",
                world => world.Addresses.Any(address => !world.IsUp(address))
                    || Processes(world).All(process => process.Disk.Phase != Phase.Waiting))))
        {
            Covers = Coverage.Waiting,
            Assumes = Premise.CrashFaults,
        },
    ];

    public static Property TieIsBroken { get; } = new Property.Sometimes(
        "A Tie Is Broken", "Two wait with the same sequence number.",
        world => Processes(world).Where(process => process.Disk.Phase == Phase.Waiting)
            .GroupBy(process => process.Disk.Requests.Number()).Any(same => same.Count() > 1));

    /// <summary>Reached when one process keeps another waiting; each algorithm has its own words for that.</summary>
    public static Property Contention(string name, string claim) =>
        new Property.Sometimes(name, claim, world => Processes(world).Any(process => !process.Disk.Requests.Defers().IsEmpty));

    private static IEnumerable<MutexState> Processes(IWorld world) => world.All<MutexState>().Select(process => process.State);

    private static bool AreInOrder(IWorld world)
    {
        var asking = world.All<MutexState>().Where(process => process.State.Disk.Phase != Phase.Outside)
            .Select(process => (Request: (process.State.Disk.Requests.Number(), process.Address.Node), process.State.Disk.Phase)).ToList();
        return asking.Count < 2 || asking.All(one => one.Phase != Phase.Inside || asking.All(other => one.Request.CompareTo(other.Request) <= 0));
    }
}
