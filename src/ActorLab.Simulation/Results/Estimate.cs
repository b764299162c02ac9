using ActorLab.Core;

namespace ActorLab.Simulation;

/// <summary>What many runs say of a claim about all of them.</summary>
/// <param name="Property">The claim.</param>
/// <param name="Runs">How many count: all that began, but for those that left the scenario's assumption.</param>
/// <param name="Open">Those among them that ended before the claim's number was known. Each counts with whatever speaks against a verdict.</param>
/// <param name="Observed">The frequency, or the mean, of the others; null where there are none.</param>
/// <param name="Low">The lower end of the confidence interval, whose error probability is <see cref="Property.OfRuns.Error"/>.</param>
/// <param name="High">Its upper end.</param>
/// <param name="More">Where it is not decided yet: how many more runs would tell if they go on like these; null where no number that can be run would.</param>
public sealed record Estimate(Property.OfRuns Property, long Runs, long Open, double? Observed, double Low, double High, long? More)
{
    /// <summary>Whether the claim holds; null while that is not decided.</summary>
    public bool? Holds => HoldsWithin(Property.Limit, Low, High);

    /// <summary>Of a frequency: the smallest seed whose run reached what is counted; null where none did.</summary>
    public long? Example { get; init; }

    internal static bool? HoldsWithin(Limit limit, double low, double high) =>
        high <= limit.Value ? limit.IsUpper
        : low >= limit.Value ? !limit.IsUpper
        : null;
}
