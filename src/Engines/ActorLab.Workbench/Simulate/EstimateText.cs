using System.Globalization;
using ActorLab.Core;
using ActorLab.Simulation;

namespace ActorLab.Workbench;

/// <summary>What many runs say of a claim about all of them, for people and programs.</summary>
internal static class EstimateText
{
    private const int RunsToBeginWith = 1_000;

    /// <summary>The verdict in a few words.</summary>
    public static Cell CellOf(Estimate estimate) => estimate.Holds switch
    {
        true => Cell.Good(WordOf(estimate)),
        false => Cell.Bad(WordOf(estimate)),
        _ => Cell.Warn(WordOf(estimate)),
    };

    /// <summary>Of one run, where a claim is about many.</summary>
    public static string WordOf(Property.OfRuns claim, SimulationResult result) => (claim, result.NumberOf(claim)) switch
    {
        (_, null) => "not known",
        (Property.Frequency, 0) => "not in this run",
        (Property.Frequency, _) => "in this run",
        (_, { } number) => $"{Number(number)} in this run",
    };

    /// <summary>What was seen, what follows from it, and how sure that is.</summary>
    public static string SentenceOf(Estimate estimate)
    {
        var isShare = estimate.Property is Property.Frequency;
        var (what, seen) = estimate.Observed is not { } observed ? ("", "no run produced a result")
            : isShare ? ("share of such runs", $"{Number(observed * (estimate.Runs - estimate.Open))} of {Counted.Of(estimate.Runs, "run")}, {Value(observed)}"
                + (estimate.Example is { } seed ? $", such as seed {seed}" : ""))
            : ("mean", $"a mean of {Value(observed)} in {Counted.Of(estimate.Runs, "run")}");
        return $"{estimate.Property.Name}: {seen}."
            + (what.Length == 0 ? "" : $" The true {what} is between {Value(estimate.Low, -1)} and {Value(estimate.High, 1)}; "
                + $"the chance that this is wrong is {Percent(estimate.Property.Error)} at most, however often you add runs and look again.")
            + (estimate.Open == 0 ? "" : $" {Counted.Of(estimate.Open, "run")} ended without a result, and the interval allows for any outcome there.");

        string Value(double value, int away = 0) => isShare ? Percent(value, away) : Number(value, away);
    }

    /// <summary>What it takes to decide it; null where it is decided.</summary>
    public static string? UndecidedOf(Estimate estimate) =>
        estimate.Holds is not null ? null
        : estimate.More is { } more
            ? $"{estimate.Property.Name} is not decided yet. If further runs go like these, about {Counted.Of(more, "more run", "more runs")} will tell: --runs {estimate.Runs + more}."
            : $"{estimate.Property.Name} is not decided, and no number of runs that go like these will tell: "
                + (estimate.Open > 0 ? "too many end before it is known. Try a longer --time." : "what they show is too near the limit.");

    /// <summary>What a single run leaves open; null where nothing is about many.</summary>
    public static string? LeftOut(Seq<Property> properties) =>
        properties.OfType<Property.OfRuns>().Select(claim => claim.Name).ToList() is { Count: > 0 } names
            ? $"One run decides nothing about {string.Join(", ", names)}: --runs {RunsToBeginWith} does."
            : null;

    /// <summary>For <c>--json</c>.</summary>
    public static object[] Json(SimulationSummary summary) => [.. summary.Estimates.Select(estimate => new
    {
        estimate.Property.Name,
        Kind = estimate.Property is Property.Frequency ? "frequency" : "mean",
        Limit = estimate.Property.Limit.ToString(),
        Verdict = WordOf(estimate),
        estimate.Observed,
        estimate.Low,
        estimate.High,
        estimate.Property.Error,
        estimate.Runs,
        estimate.Open,
        MoreRuns = estimate.More,
        estimate.Example,
    })];

    private static string WordOf(Estimate estimate) => estimate.Holds switch
    {
        true => "holds",
        false => "does not hold",
        _ => "not decided yet",
    };

    private static string Percent(double share, int away = 0) => $"{Number(share * 100, away)}%";

    /// <summary>To three digits; the ends of a range are rounded away from it.</summary>
    private static string Number(double value, int away = 0)
    {
        if (value >= 1000 || value == 0)
        {
            return value.ToString("N0", CultureInfo.InvariantCulture);
        }

        var unit = Math.Pow(10, Math.Floor(Math.Log10(value)) - 2);
        var whole = value / unit;
        var rounded = away < 0 ? Math.Floor(whole + 1e-9) : away > 0 ? Math.Ceiling(whole - 1e-9) : Math.Round(whole);
        return (rounded * unit).ToString("G4", CultureInfo.InvariantCulture);
    }
}
