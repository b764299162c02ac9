using ActorLab.Core;

namespace ActorLab.Algorithms.ByzantineGenerals;

/// <summary>The rules that the generals' figures state.</summary>
internal static class DecisionRules
{
    public const string Oral = "A lieutenant obeys the majority of what he hears. Silence counts as retreat, and so does a tie.";
    public const string Signed = "A lieutenant obeys the one order with good signatures; with none or several, he retreats.";

    private const string Legend = "A message is dashed until it arrives.";

    /// <summary>For mutants, whose lieutenants may decide in another way.</summary>
    public static Scenario Unstated(Scenario scenario) => scenario with
    {
        Illustration = scenario.Illustration with
        {
            Figures = run => scenario.Illustration.Figures!(run)
                .Select(figure => figure with { Says = figure.Says.Replace(Oral, Legend).Replace(Signed, Legend) }),
        },
    };
}
