using System.Globalization;
using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Simulation;

namespace ActorLab.Workbench;

/// <summary>What was to be judged and could not: a sentence for each, with what to do about it. None where all was judged.</summary>
internal static class Undecided
{
    /// <summary>Of one run.</summary>
    public static Seq<string> Of(Scenario scenario, SimulationResult result) =>
        result.Violation is not null ? []
        : result.Ending == Ending.OutsideAssumption
            ? [$"Nothing was checked: after {Seconds(result.VirtualTime)} it was no longer true that {scenario.Assumption!.Claim}. Try another --seed."]
        : [.. result.Verdicts.Where(verdict => verdict.Doubt is not null).Select(verdict => Sentence(verdict.Property, verdict.Doubt!)),
            .. NothingTested(
                result.Verdicts.Any(verdict => verdict.IsVacuous), result.Verdicts.Any(verdict => verdict.Kind == VerdictKind.Holds))];

    /// <summary>Of many runs. Those that left the scenario's assumption count only where all did.</summary>
    public static Seq<string> Of(Scenario scenario, SimulationSummary summary) =>
        summary.Runs > 0 && summary.Outside == summary.Runs
            ? [$"Nothing was checked: every run broke the assumption that {scenario.Assumption!.Claim}. "
                + "Try another --seed, or more --runs."]
            : [.. summary.Doubts.Select(doubt => Sentence(doubt.Property, doubt.Reason, $" in {Counted.Of(doubt.Runs, "run")}, such as seed {doubt.Seed}")),
                .. NothingTested(summary.WithoutEvidence.Any(), summary.HasAnyHeld),
                .. summary.Estimates.Select(EstimateText.UndecidedOf).OfType<string>()];

    /// <summary>A sentence for each of the named properties, which nothing tested. They alone do not make a run undecided.</summary>
    public static Seq<string> Untested(Seq<Property> properties, IEnumerable<string> names) =>
    [
        .. properties.IntersectBy(names, property => property.Name).Select(property => $"{property.Name} was not checked: "
            + (property.TestedBy is { } coverage ? $"there was no {coverage.Noun}." : "no operation that it is about succeeded.")),
    ];

    /// <summary>
    /// What nobody could judge in a run as it was asked for: what must come true, without a quiet part or in a form that a finite run
    /// says nothing about. Null where there is none.
    /// </summary>
    public static string? LeftOut(Seq<Property> properties, SimulationOptions options, Func<string, bool> isJudged)
    {
        var names = properties.Where(property => property is Property.Temporal && !isJudged(property.Name)).Select(property => property.Name).ToList();
        return names.Count == 0 ? null
            : $"Left out: {string.Join(", ", names)}. "
            + (options.Quiet > TimeSpan.Zero
                ? "Nothing here tested that, or no run can tell; lab check can."
                : "Liveness is checked in the quiet part of a run, and --quiet 0 leaves none.");
    }

    private static string Sentence(string property, string reason, string where = "") =>
        $"{property} was not checked{where}: {char.ToLowerInvariant(reason[0])}{reason[1..].TrimEnd('.')}. "
        + (reason == Simulation.Verdict.TooShort ? "Try a longer --time." : "A shorter --time leaves less to check.");

    private static Seq<string> NothingTested(bool isAnyUntested, bool hasAnyHeld) =>
        isAnyUntested && !hasAnyHeld ? ["No property was tested. Try a longer --time, or fewer --faults."] : [];

    private static string Seconds(TimeSpan time) => $"{time.TotalSeconds.ToString("F2", CultureInfo.InvariantCulture)} s";
}
