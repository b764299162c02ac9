using ActorLab.Core;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>
/// Makes a schedule's departures from first-come order as few and as small as they can be while the test still ends in the same way.
/// </summary>
/// <param name="departures">Those of the whole schedule.</param>
/// <param name="run">Runs the test with some departures, and records a trace if asked to.</param>
/// <param name="endsAlike">Whether a run ends as the whole schedule's did.</param>
/// <remarks>
/// A random schedule differs from a passing one in hundreds of places, and explains nothing. Delta debugging usually leaves one
/// departure, which gives the two sides of the race. Starting with few delays is the idea of Emmi, Qadeer and Rakamaric (2011).
/// </remarks>
internal sealed class ScheduleShrinker(
    IEnumerable<Departure> departures, Func<Departure[], bool, Task<TestOutcome>> run, Func<TestOutcome, bool> endsAlike)
{
    /// <summary>More departures than this make no explanation, so they are not made smaller.</summary>
    private const int MaxExplained = 8;

    private const int MaxLengthened = 20;

    /// <summary>The smallest so far.</summary>
    public Departure[] Smallest { get; private set; } = [.. departures];

    /// <summary>Whether only a few departures are left, and none of them can go.</summary>
    public bool IsMinimal { get; private set; }

    /// <summary>The schedule next to the smallest, which ends in the other way: its last wait is one step shorter.</summary>
    public Departure[] Nearest { get; private set; } = [];

    /// <param name="over">Ends it after the run that is under way.</param>
    public async Task Shrink(CancellationToken over)
    {
        await Try(Smallest.Where(one => one.Kind == DepartureKind.Stall), over).ConfigureAwait(false);
        await Remove(over).ConfigureAwait(false);
        await LengthenWaits(over).ConfigureAwait(false);
        if (over.IsCancellationRequested || Smallest.Length > MaxExplained)
        {
            return;
        }

        // A stall also lets other steps go first. If that is enough, the cause is order and not slowness.
        foreach (var stall in Smallest.Where(one => one.Kind == DepartureKind.Stall))
        {
            await Try(Replace(stall, new Departure(DepartureKind.Wait, stall.Step)), over).ConfigureAwait(false);
        }

        await Remove(over).ConfigureAwait(false);
        foreach (var one in Smallest)
        {
            await (one.Kind switch
            {
                DepartureKind.Stall => ShortenStall(one, over),
                DepartureKind.Wait => ShortenWait(one, over),
                _ => Task.CompletedTask,
            }).ConfigureAwait(false);
        }

        IsMinimal = !over.IsCancellationRequested;
    }

    private async Task Remove(CancellationToken over)
    {
        foreach (var attempt in DeltaDebugging.Attempts(() => Smallest).TakeWhile(_ => !over.IsCancellationRequested))
        {
            attempt.Removed = await Try(Smallest.Except(attempt.Parts[0]), over).ConfigureAwait(false) ? 0 : null;
        }
    }

    /// <summary>One long wait often does what several short ones do together.</summary>
    private async Task LengthenWaits(CancellationToken over)
    {
        foreach (var wait in Smallest.Where(one => one.Until is not null).Take(MaxLengthened))
        {
            if (Smallest.Length > 1 && Smallest.Contains(wait)
                && await Try(Replace(wait, wait with { Until = null }), over).ConfigureAwait(false))
            {
                await Remove(over).ConfigureAwait(false);
            }
        }
    }

    private Task<int> ShortenStall(Departure stall, CancellationToken over) => Bisect(
        stall, (int)Math.Ceiling(stall.Time.TotalMilliseconds), millis => stall with { Time = TimeSpan.FromMilliseconds(millis) }, over);

    /// <summary>Finds the one step that must go first. It and the step that waits are the race.</summary>
    private async Task ShortenWait(Departure wait, CancellationToken over)
    {
        var traced = (await run(Smallest, true).ConfigureAwait(false)).Traced;
        if (traced.FirstOrDefault(one => one.Departure.Kind == DepartureKind.Wait && one.Departure.Step == wait.Step) is { } made)
        {
            Departure After(int steps) => wait with { Until = made.Overtakers[steps - 1] };
            var others = Smallest.Where(one => one != wait).ToList();
            var needed = await Bisect(wait, made.Overtakers.Count, After, over).ConfigureAwait(false);
            Nearest = needed > 1 ? [.. others, After(needed - 1)] : [.. others];
        }
    }

    /// <summary>Looks for the smallest size from 1 on that is enough. The largest is known to be.</summary>
    private async Task<int> Bisect(Departure current, int enough, Func<int, Departure> ofSize, CancellationToken over)
    {
        for (var tooLittle = 0; tooLittle + 1 < enough;)
        {
            var middle = (tooLittle + enough) / 2;
            if (await Try(Replace(current, ofSize(middle)), over).ConfigureAwait(false))
            {
                current = ofSize(middle);
                enough = middle;
            }
            else
            {
                tooLittle = middle;
            }
        }

        return enough;
    }

    private IEnumerable<Departure> Replace(Departure old, Departure other) => Smallest.Select(one => one == old ? other : one);

    private async Task<bool> Try(IEnumerable<Departure> trial, CancellationToken over)
    {
        Departure[] listed = [.. trial];
        if (over.IsCancellationRequested || !endsAlike(await run(listed, false).ConfigureAwait(false)))
        {
            return false;
        }

        Smallest = listed;
        return true;
    }
}
