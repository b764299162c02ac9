namespace ActorLab.Simulation;

/// <summary>A <see cref="SimulationSummary"/> as plain data. Parts add up to the same summary in any order.</summary>
public sealed record SummaryPart(
    int Runs, int Outside, long Turns, TimeSpan VirtualTime, long Operations, long? Completed, long Crashes, long Partitions,
    IReadOnlyDictionary<string, int> Reached, IReadOnlyDictionary<string, int> Held, IReadOnlyDictionary<string, int> Violated,
    IReadOnlyList<SimulationFailure> Failures, IReadOnlyList<SimulationDoubt> Doubts, IReadOnlyList<TallyPart> Tallies);

/// <summary>What some runs say of one claim about all runs.</summary>
/// <param name="Counts">How many runs fell into each bucket; empty buckets are left out.</param>
/// <param name="Open">Runs that gave no number.</param>
/// <param name="Example">The smallest seed in which the event happened.</param>
public sealed record TallyPart(IReadOnlyDictionary<int, long> Counts, long Open, long? Example);
