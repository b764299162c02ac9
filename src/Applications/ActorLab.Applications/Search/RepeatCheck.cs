using ActorLab.Checking;

namespace ActorLab.Applications;

/// <summary>Runs the first seed of a search twice, and then one seed in forty. A run that does not repeat is undecided.</summary>
internal sealed class RepeatCheck(WorkerLogs logs)
{
    public const int Every = 40;

    private int _seeds;
    private int _repeated;

    /// <summary>How many seeds have run twice, to the same hash.</summary>
    public int Repeated => _repeated;

    /// <param name="job">The job of one seed.</param>
    /// <param name="run">Has a worker do it.</param>
    public async Task<TOutcome> Do<TJob, TOutcome>(TJob job, Func<TJob, Task<TOutcome>> run)
        where TJob : RunJob
        where TOutcome : RunOutcome
    {
        if (Interlocked.Increment(ref _seeds) % Every != 1)
        {
            return await run(job).ConfigureAwait(false);
        }

        var compared = job with { Inspection = Inspection.Repeatability };
        var first = await run(compared).ConfigureAwait(false);
        if (first.Record.Verdict != VerdictKind.Holds)
        {
            return first;
        }

        var second = await run(compared).ConfigureAwait(false);
        var difference = Repeatability.Difference(first, second);
        foreach (var steps in new[] { first.Steps, second.Steps }.OfType<string>())
        {
            File.Delete(steps);
        }

        if (difference is not null)
        {
            return first with { Record = Repeatability.Undecided(first.Record, difference), Steps = null };
        }

        logs.Forget(job.Seed);
        Interlocked.Increment(ref _repeated);
        return first with { Steps = null };
    }
}
