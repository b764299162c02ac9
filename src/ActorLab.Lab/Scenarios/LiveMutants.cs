using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>
/// The mutants that the live page offers. Each runs as a scenario of its own, with its own disks and with rules for its own
/// messages only, so that breaking it leaves the user's data alone.
/// </summary>
internal static class LiveMutants
{
    private const string Prefix = MutantForms.Prefix;

    public static IReadOnlyList<(string Name, LiveMutant Recipe, LabScenario Scenario)> All { get; } =
    [
        .. from right in AlgorithmIndex.Forms
           from recipe in right.Live.Mutants
           let name = $"{right.Name}:{recipe.Mutant.Name}"
           select (name, recipe, (LabScenario)MutantForms.Of(right, recipe)),
    ];

    public static LabScenario? Find(string scenario) => All.FirstOrDefault(one => one.Scenario.Name == scenario).Scenario;

    /// <summary>The scenario that a mutant is a variant of; any other name stays as it is.</summary>
    public static string RightOneOf(string scenario) => Find(scenario) is null ? scenario : scenario[Prefix.Length..scenario.LastIndexOf(':')];
}
