using System.CommandLine;
using ActorLab.Console;

namespace ActorLab.Workbench;

/// <summary>
/// The switches that several commands for runs have. Each is made here, so it takes the same values everywhere. Only its help and its
/// default differ.
/// </summary>
public static class RunSwitches
{
    public const int MaxRuns = 10_000_000;

    private const int MaxRate = 1_000_000;
    private const int MaxThreads = 1_024;

    private static readonly TimeSpan LongestFaults = TimeSpan.FromHours(6);

    public static Option<string> Seed(string description) => Switches.Text("--seed", description, "N", "1");

    public static Option<int> Runs(string description, int otherwise) => Switches.Number("--runs", description, otherwise, 1, MaxRuns);

    public static Option<int?> RunsIfGiven(string description) => Switches.NumberIfGiven("--runs", description, 1, MaxRuns);

    public static Option<int?> Rate(string description) => Switches.NumberIfGiven("--rate", description, 1, MaxRate);

    public static Option<int> Threads(string description) =>
        Switches.Number("--threads", description, Math.Min(Environment.ProcessorCount, 64), 1, MaxThreads);

    /// <summary>Read it with <see cref="GivenSwitches.TimeOrZero"/>.</summary>
    public static Option<string> ShrinkTime(string what, string otherwise) =>
        Switches.Text("--shrink-time", $"The time limit for {what}; 0 for not at all", "TIME", otherwise);

    /// <summary>Only the simulator of roles draws faults as it goes. Other runs plan theirs beforehand, which limits their time.</summary>
    /// <exception cref="BadInput">The time is too long for that.</exception>
    public static void RequirePlannable(TimeSpan? time)
    {
        if (time > LongestFaults)
        {
            throw new BadInput($"--time {Durations.Format(time.Value)} is too long: the faults of a run are planned for up to 6 hours.");
        }
    }
}
