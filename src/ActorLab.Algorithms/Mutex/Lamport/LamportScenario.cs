using ActorLab.Core;

namespace ActorLab.Algorithms.Mutex;

/// <summary>The scenarios of Lamport's algorithm.</summary>
public static class LamportScenario
{
    public static readonly MutexVariant Variant = new(
        "lamport", options => new Lamport(options),
        [MutexProperties.Contention("A Request Is Queued", "A request waits behind an earlier one."), MutexProperties.TieIsBroken])
    {
        NeedsFifo = true,
    };

    public static readonly ScenarioFamily Family = Variant.Family(
        "Lamport's mutual exclusion: every process keeps the queue of requests.",
        "Lamport, Time, Clocks, and the Ordering of Events in a Distributed System, 1978").WithDefault("entries", 2);

    internal static readonly ClusterForm Form = MutexOnCluster.Of(Variant, "Lamport");
}
