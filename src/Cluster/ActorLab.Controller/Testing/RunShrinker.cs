using ActorLab.Console;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <summary>Shrinks a failed run: first on processes, with fewer faults, and then in the simulator, message by message.</summary>
public sealed class RunShrinker(ITester tester, SimulatedRepeat? simulator, TestRequest request, TimeSpan limit, Action<string> progress)
{
    public const string ShortFolder = "short";

    /// <returns>The record, with the files that were found.</returns>
    /// <exception cref="CommandFailed">A file cannot be written, or the nodes did not start.</exception>
    public async Task<TestRecord> Shrink(TestRecord failed, CancellationToken stopped)
    {
        var whole = new PlanShrinker.Trial(TestFolder.ReadPlan(failed.Folder!), request.Time);
        var fewer = await OnProcesses(failed, whole, stopped).ConfigureAwait(false);
        await tester.DisposeAsync().ConfigureAwait(false); // the simulator wants the processors
        failed = failed with
        {
            Shorter = fewer is null ? null : new ShorterRun(fewer.Count, Path.Combine(failed.Folder!, ShortFolder)),
            Replay = simulator?.Shrink(failed, fewer is null ? [whole] : [fewer, whole], limit / 4, stopped),
        };
        TestFolder.WriteResult(failed);
        return failed;
    }

    /// <summary>Three quarters of the time go to the processes.</summary>
    private async Task<PlanShrinker.Trial?> OnProcesses(TestRecord failed, PlanShrinker.Trial whole, CancellationToken stopped)
    {
        using var over = CancellationTokenSource.CreateLinkedTokenSource(stopped);
        over.CancelAfter(limit * 0.75);
        var kept = Path.Combine(failed.Folder!, ShortFolder);
        var attempt = Path.Combine(failed.Folder!, "attempt");
        try
        {
            TimeSpan? failedAt = failed.FailedAtSeconds is { } seconds ? TimeSpan.FromSeconds(Math.Max(0, Math.Ceiling(seconds))) : null;
            return await PlanShrinker.Find(whole, failedAt, Fails, over.Token).ConfigureAwait(false);
        }
        finally
        {
            Remove(attempt);
        }

        async Task<bool> Fails(PlanShrinker.Trial trial)
        {
            Remove(attempt);
            TestFolder.WritePlan(attempt, trial.Plan);
            var again = request with { Plan = null, Faults = FaultList.None, Time = trial.Time };
            if (trial.Count > 0)
            {
                var plan = Path.Combine(attempt, TestFolder.Plan);
                again = again with { Plan = plan, Faults = null, ShownPlan = Path.Combine(kept, TestFolder.Plan) };
            }

            try
            {
                var prefix = $"again with {trial.Count} of {whole.Count} faults";
                var record = await tester.Test(again, attempt, text => progress($"{prefix}: {text}"), over.Token).ConfigureAwait(false);
                if (record.Failure != failed.Failure || record.Folder is null)
                {
                    return false;
                }

                Remove(kept);
                Directory.Move(attempt, kept);
                TestFolder.WriteResult(record with { Folder = kept });
                return true;
            }
            catch (OperationCanceledException)
            {
                return false;
            }
        }
    }

    private static void Remove(string folder)
    {
        if (Directory.Exists(folder))
        {
            Directory.Delete(folder, recursive: true);
        }
    }
}
