using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Lab;

namespace ActorLab.Applications;

/// <summary>
/// Draws the faults of an application's run. They go at the pace of its own cluster: about half of the cuts and pauses last long
/// enough for its resolver to decide.
/// </summary>
internal static class AppNemesis
{
    private const string Journal = "journal", Slow = "journal.slow", Fail = "journal.fail", AtWrite = "crash.write", Stop = "stop";

    /// <summary>The names that mean the same as for an algorithm.</summary>
    private static readonly string[] Shared = ["all", "none", "crash", "power", "partition", "pause", "slow", "delay", "drop"];
    private static readonly Wait JournalDelay = Wait.Millis(200, 2_500);

    /// <param name="faults">What <c>--faults</c> says.</param>
    /// <param name="nodes">Whom they strike.</param>
    /// <param name="seed">Decides them.</param>
    /// <param name="time">None strikes after this.</param>
    /// <param name="patience">How long a cut must last before the cluster gives up on a node.</param>
    /// <param name="canPause">Whether <c>all</c> includes pauses, which the processes of Windows cannot be given.</param>
    /// <exception cref="BadInput">The list makes no sense for an application.</exception>
    public static FaultPlan Draw(string faults, Set<NodeId> nodes, long seed, TimeSpan time, TimeSpan patience, bool canPause = true) =>
        faults == "none"
            ? FaultPlan.None
            : RealTimeNemesis.WithAFault(seed, time, derived => DrawOnce(faults, nodes, derived, time, patience, canPause));

    private static FaultPlan DrawOnce(string faults, Set<NodeId> nodes, long seed, TimeSpan time, TimeSpan patience, bool canPause)
    {
        var usual = UsualFor(time, patience);
        var all = canPause ? usual : usual with { PauseEvery = TimeSpan.Zero };
        var parts = faults.Split(',').Select(part => part.Trim())
            .ToLookup(part => part.Split('=')[0] is Journal or Slow or Fail or AtWrite or Stop);
        if (parts[false].Select(part => part.Split('=')[0]).FirstOrDefault(name => !Shared.Contains(name.Split('.')[0])) is { } unknown)
        {
            throw new BadInput(unknown == "clock"
                ? AppFaults.OneClock
                : Suggest.Unknown("fault of an application", unknown, [.. Shared, Journal, Slow, Fail, AtWrite, Stop]));
        }

        var others = string.Join(',', parts[false].DefaultIfEmpty("none"));
        var options = FaultList.Parse(
            others, keepsOrder: true, usual with { Messages = FaultOptions.All.Messages }, all, hasDisks: false);
        options = options with
        {
            Downtime = usual.Downtime,
            PartitionFor = usual.PartitionFor,
            FlapPeriod = usual.FlapPeriod,
            PauseFor = usual.PauseFor,
            SlowFor = usual.SlowFor,
        };
        var own = parts[true].ToList();
        TimeSpan Every(params string[] names) => own.Find(part => names.Contains(part.Split('=')[0]))?.Split('=', 2) switch
        {
            [var name, var rate] => Durations.TryParse(rate, out var every) && every >= TimeSpan.FromMilliseconds(100)
                ? every
                : throw new BadInput(
                    $"{name} needs the mean time between two faults, at least 100ms, not \"{SafeText.Shorten(rate, 40)}\"."),
            [_] => usual.CrashEvery / 6,
            _ => parts[false].Contains("all") && names is not [Stop] ? usual.CrashEvery * 0.7 : TimeSpan.Zero,
        };

        // The one nemesis draws these too, as slow spells and crashes with seeds of their own.
        IEnumerable<ScriptedFault> Drawn(int stream, FaultOptions kind, Func<FaultAction, TimeSpan, FaultAction> change) =>
            RealTimeNemesis.Draw(nodes, kind, seed + ((long)stream << 40), time, TimeSpan.Zero).Schedule
                .Select(fault => fault with { Action = change(fault.Action, fault.At) });
        var spell = FaultOptions.None with { SlowFor = Wait.Millis(1_000, 5_000), SlowBy = JournalDelay };
        IEnumerable<ScriptedFault> schedule =
        [
            .. Drawn(0, options, (action, _) => action),
            .. Drawn(1, spell with { SlowEvery = Every(Journal, Slow) }, (action, at) => OfJournal((FaultAction.Slow)action, false, at)),
            .. Drawn(2, spell with { SlowEvery = Every(Journal, Fail) }, (action, at) => OfJournal((FaultAction.Slow)action, true, at)),
            .. Drawn(
                3, FaultOptions.None with { CrashEvery = Every(AtWrite), PowerCut = 0, Downtime = Wait.Millis(2_000, 5_000) }, AtAWrite),
            .. Drawn(4, FaultOptions.None with { CrashEvery = Every(Stop), PowerCut = 0, Downtime = usual.Downtime }, (action, _) =>
                action is FaultAction.Crash crash ? new FaultAction.Stop(crash.Node) : action),
        ];
        return FaultPlan.None with { Schedule = [.. schedule.OrderBy(fault => fault.At)] };
    }

    /// <summary>The millisecond at which a fault strikes is as random as anything, so it picks the delay.</summary>
    private static FaultAction OfJournal(FaultAction.Slow slow, bool fails, TimeSpan at) => slow.By.Most == 0
        ? new FaultAction.Journal(slow.Node)
        : new FaultAction.Journal(
            slow.Node,
            fails ? default : TimeSpan.FromMilliseconds((JournalDelay.Least + (at.Milliseconds * JournalDelay.Most / 1_000)) / 1_000),
            fails);

    private static FaultAction AtAWrite(FaultAction action, TimeSpan at) =>
        action is FaultAction.Crash crash ? new FaultAction.CrashAtWrite(crash.Node, IsStored: at.Milliseconds % 3 == 0) : action;

    /// <summary>
    /// A cluster needs several times its patience to get over a fault, so more frequent ones would leave it no time to serve.
    /// </summary>
    private static FaultOptions UsualFor(TimeSpan time, TimeSpan patience)
    {
        var (every, decides) = (time < 6 * patience ? time : 6 * patience, patience.TotalMilliseconds);
        return FaultOptions.None with
        {
            CrashEvery = every,
            Downtime = Wait.Millis(100, decides),
            PartitionEvery = every / 2,
            PartitionFor = Wait.Millis(decides / 10, 2 * decides),
            Shapes = FaultOptions.All.Shapes,
            FlapPeriod = Wait.Millis(
                FaultPlans.ShortestPeriod.TotalMilliseconds, FaultPlans.ShortestPeriod.TotalMilliseconds + (decides / 2)),
            PauseEvery = every,
            PauseFor = Wait.Millis(decides / 10, 2 * decides),
            SlowEvery = every,
            SlowFor = Wait.Millis(decides / 10, decides),
        };
    }
}
