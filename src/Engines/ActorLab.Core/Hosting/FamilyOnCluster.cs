namespace ActorLab.Core;

/// <summary>Lets a scenario family run on a real cluster.</summary>
public static class FamilyOnCluster
{
    private const int MaxFactLength = 200;

    /// <summary>
    /// Creates a cluster form with the family's name and parameters. Its commands are <c>status</c>, which shows the fields of each role's
    /// state, and one for each of the scenario's <see cref="Scenario.Operations"/>. Customize it using <c>with</c>.
    /// </summary>
    public static ClusterForm OnCluster(this ScenarioFamily family)
    {
        var usual = family.With();
        return new ClusterForm(family.Name, family.Summary, request => family.With(request.Parameters) with { Name = family.Name })
        {
            Parameters = family.Parameters,
            Operations = usual.Operations,
            Test = new TestForm { Family = family },
            IsDurable = usual.Placements.Any(placement => placement.Role.DiskType != typeof(NoDisk)),
            Inspectors = usual.Placements.Select(placement => placement.Address.Role).Distinct().ToMap(role => role, _ => (Inspector)FieldsOf),
        };
    }

    private static Seq<Fact> FieldsOf(object state) =>
    [
        .. ShapeRules.FieldsOf(state.GetType()).DistinctBy(ShapeRules.NameOf)
            .Select(field => new Fact(ShapeRules.NameOf(field), Shown(field.GetValue(state)))),
    ];

    private static object? Shown(object? value) =>
        value is null or bool or int or long ? value : SafeText.Shorten(Canonical.Text(value), MaxFactLength);
}
