using ActorLab.Core;

namespace ActorLab.Algorithms.TrueTime;

/// <summary>Daemons that are too sure of the time.</summary>
internal static class TrueTimeMutants
{
    public static Seq<Mutant> All { get; } =
    [
        Of(options => new TrustsOneMaster(options), "A wrong master is outvoted."),
        Of(options => new IgnoresTheRoundTrip(options), "A reading is uncertain by the time that its poll took."),
        Of(options => new NeverWidens(options), "The interval widens between polls.") with { Simulate = new("daemons=2 poll=30", time: 30, quiet: 1) },
    ];

    private static Mutant Of<T>(Func<DaemonOptions, T> daemon, string givesUp)
        where T : TimeDaemon =>
        Mutant.Of<T>(TrueTimeScenario.Family, givesUp, [TrueTimeScenario.HoldsTrueTime], given => TrueTimeScenario.With(given, daemon)) with
        {
            Simulate = new("daemons=2", new FaultOptions { SlowEvery = TimeSpan.FromMilliseconds(300) }, time: 6),
        };

    private sealed class TrustsOneMaster(DaemonOptions options) : TimeDaemon(options)
    {
        protected override ClockInterval? Agree(Seq<ClockInterval> votes) => votes.IsEmpty ? null : votes[0];
    }

    private sealed class IgnoresTheRoundTrip(DaemonOptions options) : TimeDaemon(options)
    {
        protected override ClockInterval VoteOf(TimeMessage.Reading reading, long roundTrip) => base.VoteOf(reading, 0);
    }

    private sealed class NeverWidens(DaemonOptions options) : TimeDaemon(options)
    {
        protected override ClockInterval Extrapolate(TimeFix fix, long local) => new(fix.Time.Earliest + local - fix.At, fix.Time.Latest + local - fix.At);
    }
}
