using ActorLab.Core;

namespace ActorLab.Algorithms.Nakamoto;

/// <summary>The rule that the figure of blocks states.</summary>
internal static class BranchRule
{
    public const string Text = "Miners that have not heard of each other's blocks build rival branches, and each follows the one with "
        + "the most work that it knows.";

    /// <summary>For mutants, which may not follow it.</summary>
    public static Scenario Unstated(Scenario scenario) => scenario with
    {
        Illustration = scenario.Illustration with
        {
            Figures = run => scenario.Illustration.Figures!(run).Select(figure => figure with { Says = figure.Says.Replace(Text, "") }),
        },
    };
}
