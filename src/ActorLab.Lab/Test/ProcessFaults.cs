using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>The simulator's faults at the pace of real processes, which take seconds to start.</summary>
internal static class ProcessFaults
{
    public const string All = "all";
    public const string None = "none";

    /// <summary>How far clocks are set off where a user asks for it, and the algorithm does not say.</summary>
    private static readonly TimeSpan UsualClockError = TimeSpan.FromMilliseconds(250);

    /// <summary>A cut takes milliseconds to reach all nodes, and a look at what it did takes some more.</summary>
    private static readonly TimeSpan Quickest = TimeSpan.FromMilliseconds(300);

    private static readonly Wait FlapPeriod = Wait.Millis(FaultPlans.ShortestPeriod.TotalMilliseconds, 400);

    /// <summary>Simulated links take a random time. On loopback, messages would arrive in much the same order in every run.</summary>
    private static readonly MessageDelay Jitter = new(Wait.Millis(0, 40), HasTail: true);

    /// <summary>Whether <c>--faults</c> and <c>--plan</c> ask for any fault. Null stands for a switch that was not given.</summary>
    public static bool AreAsked(string? faults, string? plan) => faults?.Trim() != None || plan is not null;

    /// <summary>The plan of a request's seed, with at least one fault if the options allow any.</summary>
    public static FaultPlan Draw(Set<NodeId> nodes, FaultOptions faults, TestRequest request, TimeSpan clockError) =>
        RealTimeNemesis.WithAFault(request.Seed, request.Time, seed => RealTimeNemesis.Draw(nodes, faults, seed, request.Time, clockError));

    /// <summary>Reads <c>--faults</c>, in which <c>all</c> is what the algorithm promises to survive.</summary>
    /// <exception cref="BadInput">It makes no sense, or names a fault that processes cannot be given.</exception>
    public static FaultOptions Parse(string text, TestForm test, Scenario scenario, TimeSpan time, bool canPause)
    {
        if (text.Split(',').Select(part => part.Split('=')[0].Trim()).FirstOrDefault(FaultList.IsOfDisks) is { } disk)
        {
            throw new BadInput($"lab test cannot strike {SafeText.Shorten(disk, 40)}, because it does not damage real disks: lab simulate can.");
        }

        var usual = UsualFor(time);
        var all = test.Within(test.ClockError > TimeSpan.Zero ? usual : usual with { ClockEvery = TimeSpan.Zero });
        all = canPause ? all : all with { PauseEvery = TimeSpan.Zero };
        var faults = FaultList.Parse(text, scenario.Network.FifoPerLink, usual, all, hasDisks: false);
        return faults.Messages.Reorder > 0 && scenario.Network.FifoPerLink
            ? throw new BadInput($"{scenario.Name} needs links that keep order: leave reorder out.")
            : faults with { Downtime = usual.Downtime, PartitionFor = usual.PartitionFor, FlapPeriod = FlapPeriod, PauseFor = usual.PauseFor, SlowFor = usual.SlowFor };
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
        test.ClockError > TimeSpan.Zero ? test.ClockError : scenario.Clocks is { ReallyOff: > 0 } clocks ? clocks.ReallyOff * clocks.Tick : UsualClockError;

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
