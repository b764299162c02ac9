using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>Takes faults, operations, idle time and nodes out of a storm for as long as the same judge finds it broken.</summary>
/// <param name="storm">The one that failed.</param>
/// <param name="failed">Its record.</param>
/// <param name="run">Simulates a storm.</param>
/// <param name="progress">Told of each smaller one.</param>
internal sealed partial class StormShrinker(Storm storm, TestRecord failed, Func<Storm, Task<TestRecord>> run, Action<Storm> progress)
{
    /// <summary>Any change gives another order of steps, which may miss the mistake by chance. So other seeds get a try.</summary>
    private const int SeedsPerTrial = 3;

    private const int MaxAlone = 3;

    private static readonly TimeSpan Margin = TimeSpan.FromSeconds(2);

    private Storm _smallest = storm;
    private TestRecord _record = failed;

    /// <summary>How many nodes the application has.</summary>
    public int Nodes { get; init; }

    /// <inheritdoc cref="Application.FewestNodes"/>
    public int MinNodes { get; init; }

    /// <summary>The key that an operation reads or writes, as a verdict would name it; null if it has none.</summary>
    public Func<ScheduledOperation, string?> KeyOf { get; init; } = _ => null;

    /// <summary>How many trials run at once. The result does not depend on it.</summary>
    public int Threads { get; init; } = 1;

    /// <summary>Whether no single fault or operation could be taken out, in the time there was.</summary>
    public bool IsMinimal { get; private set; }

    /// <summary>The shortest storm that has failed so far.</summary>
    public Storm Smallest => _smallest;

    /// <param name="over">No trial begins after it.</param>
    public async Task<Storm> Shrink(CancellationToken over)
    {
        _over = over;
        await CutOffEnd(over).ConfigureAwait(false);
        if (_smallest.AddsFreshNode && !over.IsCancellationRequested)
        {
            await Fails(seeds: 1, _smallest with { AddsFreshNode = false }).ConfigureAwait(false);
        }

        await TryLastFaultsAlone(over).ConfigureAwait(false);
        foreach (var seeds in new[] { 1, SeedsPerTrial })
        {
            for (var before = default(Storm); !ReferenceEquals(before, _smallest) && !over.IsCancellationRequested;)
            {
                before = _smallest;
                await Shorten(seeds).ConfigureAwait(false);
                await DropFaults(seeds, over).ConfigureAwait(false);
                await TryBlamedKeysAlone(over).ConfigureAwait(false);
                await Drop(_smallest.Operations, kept => _smallest with { Operations = [.. kept] }, seeds, over).ConfigureAwait(false);
            }

            IsMinimal = seeds == SeedsPerTrial && !over.IsCancellationRequested;

            // The first time, this also makes the many trials of the second round cheaper.
            await DropIdleTime(over).ConfigureAwait(false);
            await DropNodes(over).ConfigureAwait(false);
        }

        return _smallest;
    }

    private Task DropFaults(int seeds, CancellationToken over)
    {
        var plan = _smallest.Plan;
        return Drop<object>([.. FaultSpans.FaultsOf(plan), .. _smallest.Aims], Keeping, seeds, over);

        Storm Keeping(IEnumerable<object> kept) => _smallest with
        {
            Plan = FaultSpans.Keeping(plan, [.. kept.OfType<ScriptedFault>()]),
            Aims = [.. kept.OfType<AimedFault>()],
        };
    }

    /// <summary>Takes out all items that the failure does not need.</summary>
    private Task Drop<T>(IEnumerable<T> items, Func<IEnumerable<T>, Storm> keeping, int seeds, CancellationToken over) =>
        PlanShrinker.Fewest<T>([.. items], trials => FirstToFail(seeds, [.. trials.Select(keeping)]), Threads, over);

    /// <summary>
    /// A verdict about one key seldom needs the operations on other keys. The faults go first, because that is easier while many
    /// operations can meet those that are left.
    /// </summary>
    private async Task TryBlamedKeysAlone(CancellationToken over)
    {
        var blamed = _smallest.Operations.Where(one => KeyOf(one) is { } key && key == _record.FailedKey);
        var trial = _smallest with { Operations = [.. blamed] };
        if (!trial.Operations.IsEmpty && trial.Operations.Count < _smallest.Operations.Count && !over.IsCancellationRequested)
        {
            await Fails(SeedsPerTrial - 1, trial).ConfigureAwait(false);
        }
    }

    /// <summary>Closes each long gap between two things that the storm does, the last one first. A cut may need its length.</summary>
    private async Task DropIdleTime(CancellationToken over)
    {
        var times = _smallest.Plan.Schedule.Select(fault => fault.At).Concat(_smallest.Operations.Select(one => one.At))
            .Concat(_smallest.Aims.Select(aim => aim.From)).Append(TimeSpan.Zero).Append(_smallest.Time).Order().ToList();
        var gaps = times.Zip(times.Skip(1), (from, to) => (From: from, To: to));
        foreach (var (from, to) in gaps.Where(gap => gap.To - gap.From >= 2 * Margin).Reverse())
        {
            var idle = TimeSpan.FromSeconds(Math.Floor((to - from - (Margin / 2)).TotalSeconds));
            TimeSpan Earlier(TimeSpan at) => at >= to ? at - idle : at;
            if (!over.IsCancellationRequested)
            {
                await Fails(SeedsPerTrial - 1, _smallest with
                {
                    Time = Earlier(_smallest.Time),
                    Plan = _smallest.Plan with { Schedule = [.. _smallest.Plan.Schedule.Select(one => one with { At = Earlier(one.At) })] },
                    Aims = [.. _smallest.Aims.Select(aim => aim with { From = Earlier(aim.From) })],
                    Operations = [.. _smallest.Operations.Select(one => one with { At = Earlier(one.At) })],
                }).ConfigureAwait(false);
            }
        }
    }

    private static bool LeavesMembers(FaultAction action) =>
        action is FaultAction.Journal or FaultAction.Plugin or FaultAction.Service or FaultAction.RedisFault;

    /// <summary>
    /// Takes the last node away while no fault names it. Three stay if the faults can split them or end one, because a smaller cluster
    /// would lose its majority, and so fail for another reason.
    /// </summary>
    private async Task DropNodes(CancellationToken over)
    {
        var actions = FaultSpans.FaultsOf(_smallest.Plan).Select(fault => fault.Action).ToList();
        var isMild = _smallest.Aims.IsEmpty && !_smallest.Deploys() && actions.TrueForAll(LeavesMembers);
        var fewest = Math.Max(MinNodes, isMild ? 1 : 3);
        for (var count = (_smallest.Nodes ?? Nodes) - 1; count >= fewest && !over.IsCancellationRequested; count--)
        {
            var smaller = _smallest with { Nodes = count };
            var isNamed = smaller.ToJson().Contains($"\"n{count + 1}", StringComparison.Ordinal);
            if (isNamed || !await Fails(SeedsPerTrial, smaller).ConfigureAwait(false))
            {
                return;
            }
        }
    }

    /// <summary>Ends the storm soon after the failure, or else after the last thing that it does. Shorter runs are faster, too.</summary>
    private async Task Shorten(int seeds)
    {
        var last = _smallest.Aims.IsEmpty
            ? _smallest.Plan.Schedule.Select(fault => fault.At).Concat(_smallest.Operations.Select(one => one.At)).DefaultIfEmpty().Max()
            : _smallest.Time;
        var failedAt = TimeSpan.FromSeconds(Math.Ceiling(_record.FailedAtSeconds ?? _smallest.Time.TotalSeconds));
        var end = TimeSpan.FromSeconds(Math.Ceiling(Math.Min(last.TotalSeconds, failedAt.TotalSeconds))) + Margin;
        if (end < _smallest.Time)
        {
            await Fails(seeds, Until(_smallest, end)).ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Finds by bisection how much of the storm it takes to do the damage. A run takes the same steps up to where it is cut off, so even a
    /// rare race survives this. The last fault that is left is then the likely cause.
    /// </summary>
    private async Task CutOffEnd(CancellationToken over)
    {
        var whole = _smallest;
        var failedAt = _record.FailedAtSeconds is { } seconds ? TimeSpan.FromSeconds(seconds) : whole.Time;
        var moments = whole.Plan.Schedule.Select(fault => fault.At).Concat(whole.Operations.Select(one => one.At))
            .Where(at => at <= failedAt).Select(at => TimeSpan.FromSeconds(Math.Ceiling(at.TotalSeconds))).Distinct().Order()
            .Where(at => at + Margin < whole.Time).ToList();
        for (var (holds, fails) = (-1, moments.Count); fails - holds > 1 && !over.IsCancellationRequested;)
        {
            var middle = (holds + fails) / 2;
            (holds, fails) = await Fails(seeds: 1, Until(whole, moments[middle] + Margin)).ConfigureAwait(false)
                ? (holds, middle)
                : (middle, fails);
        }
    }

    private static Storm Until(Storm whole, TimeSpan end) => whole with
    {
        Time = end,
        Plan = whole.Plan with { Schedule = [.. whole.Plan.Schedule.Where(fault => fault.At <= end)] },
        Operations = [.. whole.Operations.Where(one => one.At <= end)],
    };

    /// <summary>Most failures need one fault, and what is asked meanwhile. Such trials are the shortest.</summary>
    private async Task TryLastFaultsAlone(CancellationToken over)
    {
        var whole = _smallest;
        foreach (var fault in FaultSpans.FaultsOf(whole.Plan).Where(fault => fault.At > TimeSpan.Zero).Reverse().Take(MaxAlone))
        {
            var alone = whole with { Plan = FaultSpans.Keeping(whole.Plan, [fault]), Aims = [] };
            if (over.IsCancellationRequested || await Fails(SeedsPerTrial, AroundFaults(alone)).ConfigureAwait(false))
            {
                return;
            }
        }
    }

    /// <summary>The part of a storm from just before its first fault to just after its last repair.</summary>
    private static Storm AroundFaults(Storm whole)
    {
        var schedule = whole.Plan.Schedule;
        var from = TimeSpan.FromSeconds(Math.Max(0, Math.Floor((schedule[0].At - Margin).TotalSeconds)));
        var repaired = FaultSpans.IsRepair(schedule[^1].Action) ? schedule[^1].At : whole.Time;
        var until = TimeSpan.FromSeconds(Math.Min(whole.Time.TotalSeconds, Math.Ceiling((repaired + Margin).TotalSeconds)));
        var near = whole.Operations.Where(one => one.At >= from && one.At <= until);
        return whole with
        {
            Time = until - from,
            Plan = whole.Plan with { Schedule = [.. schedule.Select(fault => fault with { At = fault.At - from })] },
            Operations = [.. near.Select(one => one with { At = one.At - from })],
        };
    }
}
