using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <summary>
/// Takes faults out of a plan for as long as a run still fails. Real processes do not repeat themselves, so an attempt that
/// passes proves nothing, and the result is short but need not be minimal.
/// </summary>
public static class PlanShrinker
{
    /// <summary>The time that a trial keeps before its first fault, and after the failure.</summary>
    private static readonly TimeSpan Margin = TimeSpan.FromSeconds(3);

    /// <param name="Plan">The faults.</param>
    /// <param name="Time">How long they go on.</param>
    public sealed record Trial(FaultPlan Plan, TimeSpan Time)
    {
        public int Count => FaultSpans.FaultsOf(Plan).Count;
    }

    /// <param name="failed">What failed.</param>
    /// <param name="failedAt">When; null if that is not known.</param>
    /// <param name="fails">Whether a run fails in the same way.</param>
    /// <param name="stopped">No attempt begins after it.</param>
    /// <returns>The last trial that failed again; null if none did.</returns>
    public static async Task<Trial?> Find(Trial failed, TimeSpan? failedAt, Func<Trial, Task<bool>> fails, CancellationToken stopped)
    {
        var end = failedAt is { } at && at + Margin < failed.Time ? at + Margin : failed.Time;
        var faults = FaultSpans.FaultsOf(failed.Plan).Where(fault => fault.At <= (failedAt ?? end)).ToList();
        var hasTriedNone = false;
        var fewest = await Fewest(faults, async trials => await Fails(trials[0]).ConfigureAwait(false) ? 0 : null, atOnce: 1, stopped)
            .ConfigureAwait(false);
        return fewest.Count < faults.Count ? TrialOf(failed.Plan, fewest, end) : null;

        // A trial is slow, so the one without any fault is made only once.
        async Task<bool> Fails(List<ScriptedFault> kept)
        {
            if (kept.Count == 0 && hasTriedNone)
            {
                return false;
            }

            hasTriedNone |= kept.Count == 0;
            return await fails(TrialOf(failed.Plan, kept, end)).ConfigureAwait(false);
        }
    }

    /// <summary>Runs <see cref="DeltaDebugging"/> with slow trials.</summary>
    /// <param name="items">With these it fails.</param>
    /// <param name="firstToFail">Tries shorter lists, and returns the index of the first that fails; null if none does.</param>
    /// <param name="atOnce">How many lists it may get in one call.</param>
    /// <param name="stopped">No attempt begins after it.</param>
    /// <returns>The last list that failed.</returns>
    public static async Task<List<T>> Fewest<T>(
        List<T> items, Func<List<List<T>>, Task<int?>> firstToFail, int atOnce, CancellationToken stopped)
    {
        // The cause of a failure is seldom long before it, so the earliest items are the first to be left out.
        var attempts = DeltaDebugging.Attempts(() => Enumerable.Reverse(items).ToArray(), atOnce);
        foreach (var attempt in attempts.TakeWhile(_ => !stopped.IsCancellationRequested))
        {
            var trials = attempt.Parts.Select(part => items.Except(part).ToList()).ToList();
            attempt.Removed = await firstToFail(trials).ConfigureAwait(false);
            if (attempt.Removed is { } index)
            {
                items = trials[index];
            }
        }

        return items;
    }

    /// <summary>Makes a trial of these faults, and cuts the idle time before the first.</summary>
    private static Trial TrialOf(FaultPlan plan, List<ScriptedFault> kept, TimeSpan end)
    {
        var schedule = FaultSpans.Keeping(plan, kept).Schedule.Where(fault => fault.At <= end).ToList();
        var first = schedule.FirstOrDefault(fault => fault.At > TimeSpan.Zero);
        var idle = first is not null && first.At > Margin ? first.At - Margin : TimeSpan.Zero;
        var earlier = schedule.Select(fault => fault.At > TimeSpan.Zero ? fault with { At = fault.At - idle } : fault);
        return new Trial(FaultPlan.None with { Schedule = [.. earlier] }, end - idle);
    }
}
