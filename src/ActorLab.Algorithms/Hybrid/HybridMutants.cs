using ActorLab.Core;

namespace ActorLab.Algorithms.Hybrid;

/// <summary>Processes that each give up one rule of the clock.</summary>
internal static class HybridMutants
{
    private const string Skewed = "nodes=3 skew=400 offset=500";

    public static Seq<Mutant> All { get; } =
    [
        Of(offset => new UsesPhysicalTime(offset), "A node's timestamps rise, whatever its physical clock shows.", HybridProperties.ClockCondition),
        Of(offset => new IgnoresTheSender(offset), "A receive is stamped later than its send.", HybridProperties.ClockCondition),
        Of(offset => new OnlyCounts(offset), "A clock catches up with physical time at every event.", HybridProperties.CloseToPhysicalTime),
        Of(offset => new TrustsEveryPeer(offset), "A timestamp that is too far ahead is refused.", HybridProperties.CloseToPhysicalTime),
        Of(offset => new ForgetsItsClock(offset), "The clock survives a crash.", HybridProperties.ClockCondition) with
        {
            Check = new("", new CheckWorld { Crashes = 1 }),
            Simulate = new(Skewed, FaultMixes.Restless),
        },
    ];

    private static Mutant Of<T>(Func<long, T> process, string givesUp, string breaks)
        where T : HybridProcess =>
        Mutant.Of<T>(HybridScenario.Family, givesUp, [breaks], given => HybridScenario.With(given, process)) with { Simulate = new(Skewed) };

    private sealed class UsesPhysicalTime(long offset) : HybridProcess(offset)
    {
        protected override HybridClock Tick(HybridClock clock, long physical) => new(physical, 0);
    }

    private sealed class IgnoresTheSender(long offset) : HybridProcess(offset)
    {
        protected override HybridClock Merge(HybridClock clock, HybridClock sent, long physical) => clock.Tick(physical);
    }

    private sealed class OnlyCounts(long offset) : HybridProcess(offset)
    {
        protected override HybridClock Tick(HybridClock clock, long physical) => clock with { Logical = clock.Logical + 1 };
    }

    private sealed class TrustsEveryPeer(long offset) : HybridProcess(offset)
    {
        protected override bool IsTooFarAhead(HybridClock sent, long physical) => false;
    }

    private sealed class ForgetsItsClock(long offset) : HybridProcess(offset)
    {
        public override HybridState Boot(HybridDisk disk, Turn<HybridMessage> turn) => base.Boot(EmptyDisk, turn);
    }
}
