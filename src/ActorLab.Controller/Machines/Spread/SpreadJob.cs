using ActorLab.Simulation;

namespace ActorLab.Lab;

/// <summary>A piece of work that any machine of the same build can do: a range of seeds, or one mutant.</summary>
internal sealed record SpreadJob(SeedRange? Seeds = null, MutantTrial? Mutant = null)
{
    public const int MaxCores = 64;

    /// <summary>Mutants keep a pool thread busy on every core. Pulses must not wait for the pool to grow.</summary>
    public static void ReserveThreads() => ThreadPool.SetMinThreads(Environment.ProcessorCount + 32, 1);

    /// <summary>Does it here, on a thread of its own.</summary>
    public Task<SpreadResult> Run(AlgorithmSet algorithms, CancellationToken stopped) => Task.Factory.StartNew(
        () => new SpreadResult(Seeds?.Run(algorithms, stopped), Mutant?.Run(algorithms, stopped)),
        stopped, TaskCreationOptions.LongRunning, TaskScheduler.Default);
}

internal sealed record SpreadResult(SummaryPart? Runs, IReadOnlyDictionary<Instrument, Catch>? Catches);
