using ActorLab.Checking;

namespace ActorLab.Applications;

/// <summary>
/// Adds the stage to the report of a failure. That takes a run of its own, so the inspector cannot change a verdict or a trace.
/// </summary>
internal static class StagedRun
{
    private const string ChangedRun =
        "The lab's recording of it changed the run. The failure repeats without that recording, so the verdict and the trace stand.";

    /// <param name="reported">The run that has written the report.</param>
    /// <param name="job">What that run was asked to do.</param>
    /// <param name="pool">Does the job again.</param>
    /// <param name="view">Is told if the report stays as it is.</param>
    /// <param name="stopped">Leaves the report as it is.</param>
    public static async Task Add(StormOutcome reported, StormJob job, WorkerPool pool, ISearchView view, CancellationToken stopped)
    {
        if (reported.Record is not { Verdict: VerdictKind.Violated, Folder: not null } record)
        {
            return;
        }

        var failedAt = (long)(1e6 * (record.FailedAtSeconds ?? 0));
        var order = job.Report! with { ExpectedHash = record.TraceHash, StageTimes = [.. reported.Rows.Select(row => row.At), failedAt] };
        StormOutcome? again = null;
        var trouble = await SimulationTrouble.Of(
            async () => again = await pool.Do(job with { Report = order }, stopped).ConfigureAwait(false), stopped).ConfigureAwait(false);
        if (again?.Record.Folder is null)
        {
            view.Remark($"The report has no stage. {trouble ?? again!.Record.NotKept ?? ChangedRun}");
        }
    }
}
