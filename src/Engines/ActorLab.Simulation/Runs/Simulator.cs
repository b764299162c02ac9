using System.Collections.Concurrent;
using ActorLab.Core;

namespace ActorLab.Simulation;

/// <summary>Runs scenarios in virtual time. Each run is determined by its seed.</summary>
public static class Simulator
{
    /// <summary>Runs a scenario once, to its end.</summary>
    /// <exception cref="ArgumentException">The options ask for something that the scenario rules out or does not have.</exception>
    public static SimulationResult Run(Scenario scenario, SimulationOptions options) =>
        Run(scenario, options, CancellationToken.None)!;

    /// <summary>Runs a scenario once per seed, on all cores unless the batch says otherwise.</summary>
    /// <param name="scenario">The scenario. All runs share it, which is safe because roles are pure.</param>
    /// <param name="options">The options for every run. Their seed is ignored.</param>
    /// <param name="seeds">The seeds, one per run.</param>
    /// <param name="verify">An extra check of each run: returns a sentence that says what is wrong, or null if the run passes.</param>
    /// <param name="batch">Threads, progress and cancellation; null for the defaults.</param>
    /// <returns>A summary of the finished runs. It covers every seed unless the batch was cancelled.</returns>
    public static SimulationSummary RunMany(
        Scenario scenario, SimulationOptions options, IEnumerable<long> seeds,
        Func<SimulationResult, string?>? verify = null, BatchOptions? batch = null)
    {
        batch ??= new BatchOptions();
        var summary = new SimulationSummary(scenario, options);
        Parallel.ForEach(
            // One by one: ranges would leave one core with the long runs.
            Partitioner.Create(seeds, EnumerablePartitionerOptions.NoBuffering),
            new ParallelOptions { MaxDegreeOfParallelism = batch.Threads },
            (seed, loop) =>
            {
                // A summary has no trace hashes, so only a caller who sees each result could read one.
                if (Run(scenario, options with { Seed = seed, IsTrial = verify is null }, batch.Cancellation) is not { } result)
                {
                    summary.AddStopped();
                    loop.Stop();
                    return;
                }

                summary.Add(result, result.Violation?.ToString() ?? verify?.Invoke(result));
                batch.Progress?.Invoke(summary);
            });
        return summary;
    }

    /// <summary>Runs a scenario to its end, unless it is cancelled.</summary>
    /// <returns>Null when it was cancelled.</returns>
    public static SimulationResult? Run(Scenario scenario, SimulationOptions options, CancellationToken cancellation)
    {
        var run = new SimulationRun(scenario, options);
        while (run.Step())
        {
            if (cancellation.IsCancellationRequested)
            {
                return null;
            }
        }

        return run.Result();
    }
}

/// <summary>How a batch of simulation runs is executed: threads, progress reports and cancellation.</summary>
public sealed record BatchOptions
{
    public int Threads { get; init; } = Environment.ProcessorCount;

    /// <summary>Called after each run with the summary so far, on the thread that ran it.</summary>
    public Action<SimulationSummary>? Progress { get; init; }

    public CancellationToken Cancellation { get; init; }
}
