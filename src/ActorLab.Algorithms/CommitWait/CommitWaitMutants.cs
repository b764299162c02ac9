using ActorLab.Core;

namespace ActorLab.Algorithms.CommitWait;

/// <summary>Committers that trust their clocks too much.</summary>
internal static class CommitWaitMutants
{
    public static Seq<Mutant> All { get; } =
    [
        Of<SkipsTheWait>("A transaction is invisible until its timestamp has passed (commit wait)."),
        Of<WaitsHalfAsLong>("The wait ends when even the earliest possible time is past the timestamp (commit wait)."),
        Of<StampsWithItsClock>("A timestamp is at least the latest possible time (start)."),
    ];

    private static Mutant Of<T>(string givesUp)
        where T : Committer, new() =>
        Mutant.Of<T>(CommitWaitScenario.Family, givesUp, [CommitWaitScenario.ExternalConsistency], given => CommitWaitScenario.With(given, new T())) with
        {
            Check = new("bound=2 skew=2"),
            Simulate = new("nodes=5 bound=7 skew=7", time: 1, quiet: 0.1),
        };

    private sealed class SkipsTheWait : Committer
    {
        protected override bool HasPassed(long timestamp, ClockInterval now) => true;
    }

    private sealed class WaitsHalfAsLong : Committer
    {
        protected override bool HasPassed(long timestamp, ClockInterval now) => now.Midpoint() > timestamp;
    }

    private sealed class StampsWithItsClock : Committer
    {
        protected override long Start(ClockInterval now) => now.Midpoint();
    }
}
