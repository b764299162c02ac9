using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Simulation;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <summary>Repeats the faults of a failed run in the simulator of roles, and shrinks the first violation that they cause there.</summary>
public sealed class SimulatedRepeat(AlgorithmSet algorithms, TestSubject subject, Action<string> progress)
{
    public const string ShrunkRun = "shrunk.run.json";

    private const int Seeds = 2_000;
    private static readonly TimeSpan Quiet = TimeSpan.FromSeconds(10);

    /// <returns>The file of the shrunk run; null if no trial failed within the limit.</returns>
    public string? Shrink(TestRecord failed, List<PlanShrinker.Trial> trials, TimeSpan limit, CancellationToken stopped)
    {
        if (subject.SimulatedValues(failed.Nodes) is not { } values)
        {
            return null;
        }

        foreach (var trial in trials.TakeWhile(_ => !stopped.IsCancellationRequested))
        {
            var time = trial.Time + TimeSpan.FromMilliseconds(1) + Quiet;
            var simulation = new SimulationRequest(
                subject.Family!.Name, values, failed.Seed, time, Quiet, FaultList.None, trial.Count == 0 ? null : trial.Plan);
            if (Shrunk(simulation, limit / trials.Count, stopped) is { } shrunk)
            {
                var path = Path.Combine(failed.Folder!, ShrunkRun);
                SimulationFile.Of(algorithms, simulation, shrunk).WithStory(algorithms).Save(path, "The shrunk run");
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
            (scenario, options) = simulation.Build(algorithms);
        }
        catch (BadInput)
        {
            return null; // the plan names what only the cluster has
        }

        using var search = CancellationTokenSource.CreateLinkedTokenSource(stopped);
        search.CancelAfter(time);
        var seeds = Enumerable.Range(0, Seeds).Select(i => simulation.Seed + i);
        var summary = Simulator.RunMany(scenario, options, seeds, batch: new BatchOptions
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
}
