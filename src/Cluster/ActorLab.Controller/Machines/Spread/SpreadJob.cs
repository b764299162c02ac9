using ActorLab.Simulation;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <summary>A piece of work that any machine of the same build can do: a range of seeds, one mutant, or seeds of an application.</summary>
public sealed record SpreadJob(SeedRange? Seeds = null, MutantTrial? Mutant = null, AppSeeds? App = null)
{
    public const int MaxCores = 64;

    /// <summary>Mutants keep a pool thread busy on every core. Pulses must not wait for the pool to grow.</summary>
    public static void ReserveThreads() => ThreadPool.SetMinThreads(Environment.ProcessorCount + 32, 1);

    /// <summary>Does it here, on a thread of its own.</summary>
    public Task<SpreadResult> Run(AlgorithmSet algorithms, CancellationToken stopped) => Task.Factory.StartNew(
        () => new SpreadResult(Seeds?.Run(algorithms, stopped), Mutant?.Run(algorithms, stopped)),
        stopped, TaskCreationOptions.LongRunning, TaskScheduler.Default);
}

public sealed record SpreadResult(SummaryPart? Runs, IReadOnlyDictionary<Instrument, Catch>? Catches)
{
    /// <summary>For <see cref="AppSeeds"/>: the JSON of each run.</summary>
    public IReadOnlyList<string>? AppRuns { get; init; }
}

/// <summary>Consecutive seeds of an application. It names no file and no type: a machine runs only what its own user has named.</summary>
/// <param name="Build">Tells that application from any other.</param>
/// <param name="Options">As JSON: what is drawn from each seed of a cluster, or the schedule of each seed of a test.</param>
/// <param name="First">The first seed.</param>
/// <param name="Count">How many.</param>
public sealed record AppSeeds(string Build, string Options, long First, int Count);
