using ActorLab.Core;

namespace ActorLab.Simulation;

/// <content>Whether runs without a failure have shown anything.</content>
public sealed partial class SimulationSummary
{
    /// <summary>Operations that succeeded in the runs of this process.</summary>
    private long Succeeded { get; set; }

    /// <summary>
    /// The names of the properties about operations or other events, for which no run had one to judge. Empty if any run failed.
    /// </summary>
    public IEnumerable<string> WithoutEvidence => Runs > 0 && Failed == 0
        ? Properties.Where(property => property is Property.OfHistory or Property.Always { Covers: not null })
            .Select(property => property.Name)
            .Where(name => RunsThatHeld(name) == 0 && Doubts.All(doubt => doubt.Property != name))
        : [];

    public bool HasAnyHeld =>
        Properties.Any(property => RunsThatHeld(property.Name) > 0) || Estimates.Any(estimate => estimate.Holds == true);

    private Seq<Property> Properties => options.Properties ?? scenario.Properties;

    /// <summary>
    /// Requires that no run failed and that the runs are real evidence: no judge gave up, every property was judged in some run, every
    /// <see cref="Property.Sometimes"/> was reached, and, if clients submitted operations, at least one succeeded. While others hold, a
    /// property may stay untested if it covers <see cref="Coverage.When"/>, <see cref="Coverage.Turns"/> or <see cref="Coverage.Waiting"/>.
    /// </summary>
    /// <param name="reproduce">The command that reruns one seed, with <c>{seed}</c> as the placeholder.</param>
    /// <param name="excused">The names of properties that these runs are not expected to reach or judge.</param>
    /// <returns>A one-line summary of the runs.</returns>
    /// <exception cref="SimulationFailedException">A run failed, or the runs leave something undecided.</exception>
    public string RequireHolds(string reproduce, params string[] excused)
    {
        var all = RequireAllWell(reproduce);
        var gaps = Gaps(excused).ToList();
        return gaps.Count == 0 ? all : throw new SimulationFailedException($"{scenario.Name} is undecided: {string.Join("; ", gaps)}.\n{all}");
    }

    private IEnumerable<string> Gaps(string[] excused)
    {
        if (Runs == Outside)
        {
            yield return Runs == 0 ? "nothing ran" : $"every run broke the assumption that {scenario.Assumption!.Claim}";
            yield break;
        }

        if (Completed is not null && Succeeded == 0)
        {
            yield return "no operation succeeded";
        }

        foreach (var property in Properties.Where(property => !excused.Contains(property.Name)))
        {
            if (GapOf(property) is { } gap)
            {
                yield return $"{property.Name} {gap}";
            }
        }
    }

    private string? GapOf(Property property) => property switch
    {
        _ when Doubts.FirstOrDefault(doubt => doubt.Property == property.Name) is { } doubt =>
            $"was not checked in {Counted.Of(doubt.Runs, "run")}, such as seed {doubt.Seed} ({doubt.Reason.TrimEnd('.')})",
        Property.Sometimes => RunsThatReached(property.Name) == 0 ? "was never reached" : null,
        Property.OfRuns => Estimates.Single(estimate => estimate.Property == property).Holds is null ? "needs more runs" : null,
        { TestedBy.IsOptional: true } when HasAnyHeld && (property is Property.Always || options.Quiet > TimeSpan.Zero) => null,
        _ => RunsThatHeld(property.Name) == 0 ? "was checked in no run" : null,
    };
}
