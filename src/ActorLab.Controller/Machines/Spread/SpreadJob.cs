using System.Text.Json;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Simulation;

namespace ActorLab.Lab;

/// <summary>A piece of work that any machine of the same build can do: a range of seeds, or one mutant.</summary>
internal sealed record SpreadJob(SeedRange? Seeds = null, MutantTrial? Mutant = null)
{
    public const int MaxCores = 64;

    /// <summary>Mutants keep a pool thread busy on every core. Pulses must not wait for the pool to grow.</summary>
    public static void ReserveThreads() => ThreadPool.SetMinThreads(Environment.ProcessorCount + 32, 1);

    /// <summary>Does it here, on a thread of its own.</summary>
    public Task<SpreadResult> Run(CancellationToken stopped) => Task.Factory.StartNew(
        () => new SpreadResult(Seeds?.Run(stopped), Mutant?.Run(stopped)), stopped, TaskCreationOptions.LongRunning, TaskScheduler.Default);
}

internal sealed record SpreadResult(SummaryPart? Runs, IReadOnlyDictionary<Instrument, Catch>? Catches);

/// <summary>Consecutive runs from the request's seed on. The fault plan travels as the text of its file.</summary>
internal sealed record SeedRange(SimulationRequest Request, string? Plan, int Count)
{
    /// <summary>Even if all of them fail, their reasons fit into one reply.</summary>
    public const int MaxCount = 2_000;

    public static SeedRange Of(SimulationRequest request, int skip, int count) => new(
        request with { Seed = request.Seed + skip, Plan = null }, request.Plan is { } plan ? JsonSerializer.Serialize(plan, FaultJson.Options) : null, count);

    public SummaryPart Run(CancellationToken stopped)
    {
        if (Count is < 1 or > MaxCount)
        {
            throw new BadInput($"A job has 1 to {MaxCount} seeds.");
        }

        var (scenario, options) = (Request with { Plan = Plan is null ? null : FaultJson.Read(Plan) }).Build();
        var summary = Simulator.RunMany(
            scenario, options, Enumerable.Range(0, Count).Select(i => Request.Seed + i), batch: new BatchOptions { Threads = 1, Cancellation = stopped });
        stopped.ThrowIfCancellationRequested();
        return summary.ToPart();
    }
}

/// <summary>One row of the kill matrix: see <see cref="MutantMatrix.Row"/>.</summary>
internal sealed record MutantTrial(string Name, IReadOnlyList<Instrument> Instruments, int Seeds, bool Any)
{
    public IReadOnlyDictionary<Instrument, Catch> Run(CancellationToken stopped) => MutantMatrix.Row(
        AlgorithmIndex.Mutants.FirstOrDefault(mutant => mutant.Family.Name == Name) ?? throw new BadInput($"There is no mutant {SafeText.Shorten(Name, 100)}."),
        Instruments, Seeds, Any, stopped).Catches;
}
