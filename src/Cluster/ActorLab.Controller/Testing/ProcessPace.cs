using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <summary>How often faults strike real processes, which take seconds to start.</summary>
public static class ProcessPace
{
    /// <summary>A cut takes milliseconds to reach all nodes, and a look at what it did takes some more.</summary>
    private static readonly TimeSpan Quickest = TimeSpan.FromMilliseconds(300);

    private static readonly Wait FlapPeriod = Wait.Millis(FaultPlans.ShortestPeriod.TotalMilliseconds, 400);

    /// <summary>Simulated links take a random time. On loopback, messages would arrive in much the same order in every run.</summary>
    private static readonly MessageDelay Jitter = new(Wait.Millis(0, 40), HasTail: true);

    /// <summary>The pace of a run of this length, in which <c>all</c> is what the algorithm promises to survive.</summary>
    public static FaultPace For(TestForm test, TimeSpan time)
    {
        var usual = UsualFor(time);
        var promised = test.Within(test.ClockError > TimeSpan.Zero ? usual : usual with { ClockEvery = TimeSpan.Zero });
        return new FaultPace(usual, promised);
    }

    /// <summary>The faults under which the simulator catches a mutant, slowed down where processes cannot follow.</summary>
    public static FaultOptions Like(FaultOptions simulated, Scenario scenario) => simulated with
    {
        Messages = simulated.Messages with { Delay = simulated.Messages.Delay ?? Jitter },
        CrashEvery = AtLeast(simulated.CrashEvery, TimeSpan.FromSeconds(4)),
        PartitionEvery = AtLeast(simulated.PartitionEvery, Quickest),
        PartitionFor = Stretched(simulated.PartitionFor, simulated.PartitionEvery),
        FlapPeriod = FlapPeriod,
        SlowEvery = AtLeast(simulated.SlowEvery, Quickest),
        SlowFor = Stretched(simulated.SlowFor, simulated.SlowEvery),
        PauseEvery = AtLeast(simulated.PauseEvery, Quickest),

        // The simulator sets such clocks off from the start.
        ClockEvery = scenario.Clocks is { ReallyOff: > 0 } ? Quickest : AtLeast(simulated.ClockEvery, Quickest),
    };

    public static TimeSpan ClockErrorOf(TestForm test, Scenario scenario) =>
        test.ClockError > TimeSpan.Zero ? test.ClockError
        : scenario.Clocks is { ReallyOff: > 0 } clocks ? clocks.ReallyOff * clocks.Tick
        : FaultList.UsualClockError;

    /// <summary>A run of a minute gets about six faults of each kind, and a short one still gets some.</summary>
    private static FaultOptions UsualFor(TimeSpan time)
    {
        var every = Math.Clamp(time.TotalMilliseconds / 6, 4_000, 10_000);
        return FaultOptions.All with
        {
            CrashEvery = TimeSpan.FromMilliseconds(every),
            Downtime = Wait.Millis(100, every / 4),
            PartitionEvery = TimeSpan.FromMilliseconds(every),
            PartitionFor = Wait.Millis(300, every / 2),
            FlapPeriod = FlapPeriod,
            PauseEvery = TimeSpan.FromMilliseconds(every),
            PauseFor = Wait.Millis(200, every / 3),
            SlowEvery = TimeSpan.FromMilliseconds(every),
            SlowFor = Wait.Millis(300, every / 3),
            ClockEvery = TimeSpan.FromMilliseconds(every),
        };
    }

    private static TimeSpan AtLeast(TimeSpan every, TimeSpan least) => every > TimeSpan.Zero && every < least ? least : every;

    private static Wait Stretched(Wait lasts, TimeSpan every) => every > TimeSpan.Zero && Quickest / every is > 1 and var factor
        ? Wait.Micros((long)(lasts.Least * factor), (long)(lasts.Most * factor))
        : lasts;
}
