using ActorLab.Core;

namespace ActorLab.Simulation;

/// <summary>The estimate of a statistical property from many runs.</summary>
/// <param name="Property">The property.</param>
/// <param name="Runs">The number of runs counted: all that started, except those that broke the scenario's assumption.</param>
/// <param name="Open">How many of those ended before their value was known. Each counts as the value least favourable to a verdict.</param>
/// <param name="Observed">The frequency or mean over the remaining runs; null if there are none.</param>
/// <param name="Low">The lower end of the confidence interval, whose error probability is <see cref="Property.OfRuns.Error"/>.</param>
/// <param name="High">The upper end of the confidence interval.</param>
/// <param name="More">
/// If the property is undecided, roughly how many more runs like these would decide it; null if no feasible number would.
/// </param>
public sealed record Estimate(Property.OfRuns Property, long Runs, long Open, double? Observed, double Low, double High, long? More)
{
    /// <summary>Whether the property holds; null while it is undecided.</summary>
    public bool? Holds => HoldsWithin(Property.Limit, Low, High);

    /// <summary>For a frequency, the smallest seed whose run reached the condition; null if none did.</summary>
    public long? Example { get; init; }

    internal static bool? HoldsWithin(Limit limit, double low, double high) =>
        high <= limit.Value ? limit.IsUpper
        : low >= limit.Value ? !limit.IsUpper
        : null;
}
