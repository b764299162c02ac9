using System.Diagnostics;
using ActorLab.Simulation;

namespace ActorLab.Playground;

/// <summary>Tries the seeds of a watched run, one after the other, for one that breaks a property.</summary>
internal static class SeedHunt
{
    private const int MaxSeeds = 1_000;

    private static readonly TimeSpan ReportEvery = TimeSpan.FromMilliseconds(250);

    /// <returns>The seed, or null if none was found, and a sentence that says so.</returns>
    public static (long? Seed, string Sentence) Run(SimulatorSetup setup, Action<string> report)
    {
        if (!setup.HasEnd)
        {
            throw new BadInput("Only a run with an end can be repeated with other seeds: choose busy users under Settings.");
        }

        var sinceReport = Stopwatch.StartNew();
        for (var tried = 1; tried <= MaxSeeds; tried++)
        {
            var seed = setup.Options.Seed + tried - 1;
            if (Simulator.Run(setup.Scenario, setup.Options with { Seed = seed, IsTrial = true }).Violation is { } violation)
            {
                return (seed,
                    FormattableString.Invariant($"Seed {seed} breaks {violation.Property}, at {violation.At.TotalMilliseconds:0.0} ms."));
            }

            if (sinceReport.Elapsed > ReportEvery)
            {
                report($"{Counted.Of(tried, "run")} so far");
                sinceReport.Restart();
            }
        }

        return (null, $"None of {MaxSeeds:N0} runs breaks a property.");
    }
}
