using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>The scenario that a spec runs. The test kit and the writer of specs find it by name in this one way.</summary>
/// <param name="Form">Builds it.</param>
/// <param name="Parameters">The values that were set.</param>
/// <param name="Nodes">Those that a family needs; empty for a form, which takes any number.</param>
public sealed record SpecSubject(ClusterForm Form, Map<string, int> Parameters, Set<NodeId> Nodes)
{
    public HistoryJudge? Judge =>
        Form.StorePaths.IsEmpty ? HistoryJudge.Of(Form.Test.GuaranteeOf(Parameters.ToDictionary())) : LinearizabilityJudge.OfStore;

    /// <summary>The names of an algorithm's scenarios, as a lab has them. The first is the usual one.</summary>
    public static List<string> NamesIn(Algorithm algorithm) =>
        [.. FormsOf(algorithm).Select(form => form.Name), .. FamiliesOf(algorithm).Select(NameOf)];

    /// <exception cref="FormatException">The algorithm has no such scenario, or the scenario no such parameter.</exception>
    public static SpecSubject Of(Algorithm algorithm, string? name, Map<string, int> parameters)
    {
        name ??= NamesIn(algorithm).FirstOrDefault();
        if (FormsOf(algorithm).FirstOrDefault(form => form.Name == name) is { } own)
        {
            return new SpecSubject(own with { Build = own.BuildUnsharded ?? own.Build }, parameters, []);
        }

        var family = FamiliesOf(algorithm).FirstOrDefault(family => NameOf(family) == name)
            ?? throw new FormatException($"{algorithm.Name} has no scenario '{name}'. It has: {string.Join(", ", NamesIn(algorithm))}.");
        var scenario = family.With(parameters);
        var led = algorithm.Forms.FirstOrDefault(form => scenario.Placements.Any(placed => placed.Address.Role == form.Leading?.Role));
        var asChecked = new ClusterForm(NameOf(family), family.Summary, _ => scenario)
        {
            Leading = led?.Leading,
            Inspectors = led?.Inspectors ?? default,
            Live = led?.Live ?? new LiveForm(),
            Test = new TestForm { Family = family },
        };
        return new SpecSubject(asChecked, parameters, scenario.Nodes);
    }

    /// <summary>The term in which a role takes itself for the leader; null if it does not.</summary>
    public long? TermLed(Address role, object? state) =>
        state is null ? null : RoleGlance.TermLed(Form, role.Role, ReliableLinks.RoleState(state));

    private static string NameOf(ScenarioFamily family) => AlgorithmSet.AsChecked + family.Name;

    private static IEnumerable<ClusterForm> FormsOf(Algorithm algorithm) =>
        algorithm.Forms.Concat(algorithm.Forms.SelectMany(form => form.Live.Mutants, MutantForms.Of));

    private static IEnumerable<ScenarioFamily> FamiliesOf(Algorithm algorithm) =>
        algorithm.Families.Concat(algorithm.Mutants.Select(mutant => mutant.Family));
}
