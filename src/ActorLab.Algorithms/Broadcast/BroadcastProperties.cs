using ActorLab.Core;

namespace ActorLab.Algorithms.Broadcast;

/// <summary>The rungs of the ladder. Each keeps the promises of those below it.</summary>
internal enum Rung
{
    BestEffort = 1,
    Reliable,
    Fifo,
    Causal,
    TotalOrder,
}

/// <summary>One property for each rung, and Validity for all.</summary>
internal static class BroadcastProperties
{
    public const string Agreement = "Agreement", Validity = "Validity";

    private static readonly Coverage Delivery =
        Coverage.When("delivery", world => world.All<BroadcastState>().Any(process => process.State.Disk.Delivered > 0));

    internal static readonly Coverage LaterDelivery =
        Coverage.When("later delivery", world => world.All<BroadcastState>().Any(process => process.State.Disk.Delivered > 1));

    private static readonly Coverage OfOneOrigin = Coverage.When(
        "later delivery from one origin",
        world => world.Observed(Deliveries.Observer).Logs.Values.Any(log => log.Any(id => id.Number > 1)));

    private static readonly Seq<Property> Ladder =
    [
        Never(Deliveries.NoDuplication, Delivery, "No process delivers a message twice."),
        new Property.Always(
            Agreement, "If a running process has a message, every other running one has it too, or a running process keeps sending it.",
            world => Stranded(world) is null)
        {
            Covers = Delivery,
            Assumes = Premise.CrashFaults,
            Explain = Stranded,
        },
        Never(Deliveries.Fifo, OfOneOrigin, "The messages of one origin are delivered in the order in which it broadcast them."),
        Never(Deliveries.Causal, LaterDelivery, "A message is delivered after all that its origin had delivered when it broadcast it."),
        Never(Deliveries.Total, LaterDelivery, "All processes deliver the same messages in the same order, although some may lag."),
    ];

    public static Property AllDeliver { get; } = new Property.Sometimes(
        "All Deliver", "Every process delivers something.", world => world.All<BroadcastState>().All(one => one.State.Disk.Delivered > 0));

    public static Property SomeLag { get; } = new Property.Sometimes(
        "Some Lag", "One process has delivered more than another.",
        world => world.All<BroadcastState>().DistinctBy(one => one.State.Disk.Delivered).Count() > 1);

    public static Seq<Property> UpTo(Rung rung) => Ladder.Take((int)rung);

    /// <summary>For the simulator: the checker does not let processes resend.</summary>
    public static Property ValidityOf(Rung rung) => new Property.Temporal(
        Validity, "What a running process has broadcast, every running process eventually delivers. Total order also needs its sequencer.",
        Formula.AlwaysEventually(new Formula.Now("nothing is outstanding", world =>
            (rung == Rung.TotalOrder && !world.IsUp(world.Addresses[0])) || HasAllArrived(world))))
    {
        Covers = Coverage.Waiting,
        Assumes = Premise.CrashFaults,
    };

    public static bool HasAllArrived(IWorld world)
    {
        var seen = world.Observed(Deliveries.Observer);
        var running = world.Running<BroadcastState>().Select(one => one.Address.Node).ToList();
        return running.TrueForAll(node => !seen.Due.Find(node).Any(id => running.Contains(id.Origin)));
    }

    private static Property.Always Never(string name, Coverage coverage, string claim) =>
        new(name, claim, world => !world.Observed(Deliveries.Observer).Anomalies.ContainsKey(name))
        {
            Covers = coverage,
            Assumes = Premise.CrashFaults,
            Explain = world => world.Observed(Deliveries.Observer).Anomalies.Find(name),
        };

    /// <summary>A copy that is still in flight does not count: the network may lose it, and then nobody repeats it.</summary>
    private static string? Stranded(IWorld world)
    {
        var running = world.Running<BroadcastState>().Select(one => (one.Address.Node, one.State.Disk)).ToList();
        var stranded =
            from holder in running
            from other in running
            from id in holder.Disk.Received.Except(other.Disk.Received)
            where !running.Exists(sender => sender.Disk.Owed.Find(other.Node).ContainsKey(id))
            select $"{holder.Node} has {world.Observed(Deliveries.Observer).NameOf(id)} and {other.Node} does not, "
                + "and no running process will send it again";
        return stranded.FirstOrDefault();
    }
}
