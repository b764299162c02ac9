using ActorLab.Core;

namespace ActorLab.Algorithms;

/// <summary>Invariants are true of a cluster that nobody has asked anything, but that shows nothing.</summary>
internal static class InvariantCoverage
{
    /// <summary>Says what invariants are about, unless they say so themselves: see <see cref="Property.Always.Covers"/>.</summary>
    /// <param name="scenario">As it runs on a cluster.</param>
    /// <param name="coverage">The events that they are about.</param>
    /// <param name="names">Those invariants; none for all.</param>
    public static Scenario About(this Scenario scenario, Coverage coverage, params Set<string> names) => scenario with
    {
        Properties = [.. scenario.Properties.Select(property =>
            property is Property.Always { Covers: null } always && (names.IsEmpty || names.Contains(always.Name))
                ? always with { Covers = coverage }
                : property)],
    };

    /// <summary>For a workload that lacks a kind of event: these invariants are then judged only if users bring one about.</summary>
    public static Scenario Requiring(this Scenario scenario, Coverage coverage, params Set<string> names) => scenario with
    {
        Properties = [.. scenario.Properties.Select(property =>
            property is Property.Always always && names.Contains(always.Name) ? always with { Covers = coverage } : property)],
    };

    public static Scenario AboutAnswers(this Scenario scenario) => scenario.About(Coverage.Answers);

    /// <summary>A scenario without a workload does only what users ask of it, like a cluster. The checker has no users.</summary>
    /// <param name="scenario">With its workload.</param>
    /// <param name="names">The invariants that need some work to be done; none for all.</param>
    public static Scenario AboutAnswersIfIdle(this Scenario scenario, params Set<string> names) =>
        scenario.Workload.IsEmpty ? scenario.About(Coverage.Answers, names) : scenario;
}
