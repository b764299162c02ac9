using System.Text.Json;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Simulation;

namespace ActorLab.Workbench;

/// <summary>Consecutive runs from the request's seed on. The fault plan travels as the text of its file.</summary>
public sealed record SeedRange(SimulationRequest Request, string? Plan, int Count)
{
    /// <summary>Even if all of them fail, their reasons fit into one reply.</summary>
    public const int MaxCount = 2_000;

    public static SeedRange Of(SimulationRequest request, int skip, int count) => new(
        request with { Seed = request.Seed + skip, Plan = null }, request.Plan is { } plan ? JsonSerializer.Serialize(plan, FaultJson.Options) : null, count);

    public SummaryPart Run(AlgorithmSet algorithms, CancellationToken stopped)
    {
        if (Count is < 1 or > MaxCount)
        {
            throw new BadInput($"A job has 1 to {MaxCount} runs.");
        }

        var (scenario, options) = (Request with { Plan = Plan is null ? null : FaultJson.Read(Plan) }).Build(algorithms);
        var summary = Simulator.RunMany(
            scenario, options, Enumerable.Range(0, Count).Select(i => Request.Seed + i), batch: new BatchOptions { Threads = 1, Cancellation = stopped });
        stopped.ThrowIfCancellationRequested();
        return summary.ToPart();
    }
}
