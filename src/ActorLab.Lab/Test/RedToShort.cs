using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Simulation;

namespace ActorLab.Lab;

/// <summary>Makes a failing run short: first on processes, with fewer faults, and then in the simulator, which can shrink every message away.</summary>
internal sealed class RedToShort(ITestHost host, TestRequest request, TimeSpan limit, Action<string> progress)
{
    public const string ShortFolder = "short";
    public const string ShrunkRun = "shrunk.run.json";

    private const int Seeds = 2_000;
    private static readonly TimeSpan Quiet = TimeSpan.FromSeconds(10);

    /// <returns>The record, with the files that were found.</returns>
    /// <exception cref="CommandFailed">A file cannot be written, or the nodes did not start.</exception>
    public async Task<TestRecord> Shorten(TestRecord failed, CancellationToken stopped)
    {
        var whole = new FewerFaults.Trial(TestFolder.ReadPlan(failed.Folder!), request.Time);
        var fewer = await OnProcesses(failed, whole, stopped).ConfigureAwait(false);
        await host.DisposeAsync().ConfigureAwait(false); // the simulator wants the processors
        failed = failed with
        {
            Shorter = fewer is null ? null : new ShorterRun(fewer.Count, Path.Combine(failed.Folder!, ShortFolder)),
            Replay = request is not { App: null, Program: null } ? null : InSimulator(failed, [.. new[] { fewer, whole }.OfType<FewerFaults.Trial>()], stopped),
        };
        TestFolder.WriteResult(failed);
        return failed;
    }

    /// <summary>Three quarters of the time go to the processes.</summary>
    private async Task<FewerFaults.Trial?> OnProcesses(TestRecord failed, FewerFaults.Trial whole, CancellationToken stopped)
    {
        using var over = CancellationTokenSource.CreateLinkedTokenSource(stopped);
        over.CancelAfter(limit * 0.75);
        var (kept, attempt) = (Path.Combine(failed.Folder!, ShortFolder), Path.Combine(failed.Folder!, "attempt"));
        try
        {
            var failedAt = failed.FailedAtSeconds is { } seconds ? TimeSpan.FromSeconds(Math.Max(0, Math.Ceiling(seconds))) : (TimeSpan?)null;
            return await FewerFaults.Find(whole, failedAt, Fails, over.Token).ConfigureAwait(false);
        }
        finally
        {
            Remove(attempt);
        }

        async Task<bool> Fails(FewerFaults.Trial trial)
        {
            Remove(attempt);
            TestFolder.WritePlan(attempt, trial.Plan);
            var again = trial.Count == 0
                ? request with { Plan = null, Faults = ProcessFaults.None, Time = trial.Time }
                : request with { Plan = Path.Combine(attempt, TestFolder.Plan), Faults = null, Time = trial.Time, ShownPlan = Path.Combine(kept, TestFolder.Plan) };
            try
            {
                var record = await host.Test(again, attempt, text => progress($"again with {trial.Count} of {whole.Count} faults: {text}"), over.Token).ConfigureAwait(false);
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

    private string? InSimulator(TestRecord failed, List<FewerFaults.Trial> trials, CancellationToken stopped)
    {
        var subject = TestSubject.Of(request);
        if (subject.SimulatedValues(failed.Nodes) is not { } values)
        {
            return null;
        }

        foreach (var trial in trials.TakeWhile(_ => !stopped.IsCancellationRequested))
        {
            var time = trial.Time + TimeSpan.FromMilliseconds(1) + Quiet;
            var simulation = new SimulationRequest(subject.Family!.Name, values, request.Seed, time, Quiet, ProcessFaults.None, trial.Count == 0 ? null : trial.Plan);
            if (Shrunk(simulation, limit / 4 / trials.Count, stopped) is { } shrunk)
            {
                var path = Path.Combine(failed.Folder!, ShrunkRun);
                SimulationFile.Of(simulation, shrunk).WithStory().Save(path, "The shrunk run");
                return path;
            }
        }

        return null;
    }

    private ShrinkResult? Shrunk(SimulationRequest simulation, TimeSpan time, CancellationToken stopped)
    {
        Scenario scenario;
        SimulationOptions options;
        try
        {
            (scenario, options) = simulation.Build();
        }
        catch (BadInput)
        {
            return null; // the plan names what only the cluster has
        }

        using var search = CancellationTokenSource.CreateLinkedTokenSource(stopped);
        search.CancelAfter(time);
        var summary = Simulator.RunMany(scenario, options, Enumerable.Range(0, Seeds).Select(i => simulation.Seed + i), batch: new BatchOptions
        {
            Cancellation = search.Token,
            Progress = so =>
            {
                progress($"the same faults in the simulator: {Counted.Of(so.Runs, "run")}");
                if (so.Failed > 0)
                {
                    search.Cancel();
                }
            },
        });
        return summary.Failures.Where(one => one.Property != SimulationRun.Determinism).MinBy(one => one.At) is not { } failure ? null
            : Shrinker.Shrink(scenario, options with { Seed = failure.Seed }, new ShrinkOptions
            {
                Limit = time,
                Cancellation = stopped,
                Progress = so => progress($"shrinking in the simulator: {so.Now}"),
            });
    }

    private static void Remove(string folder)
    {
        if (Directory.Exists(folder))
        {
            Directory.Delete(folder, recursive: true);
        }
    }
}
