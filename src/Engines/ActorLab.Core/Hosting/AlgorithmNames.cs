namespace ActorLab.Core;

/// <summary>Users call algorithms, scenarios and mutants by name, so that no two may have the same.</summary>
public static class AlgorithmNames
{
    /// <param name="algorithms">All that there are.</param>
    /// <param name="models">Names of models that stand beside the algorithms' scenarios, each with what builds it.</param>
    /// <returns>A sentence with the types of two that have one name; null where there are none.</returns>
    public static string? WhyNot(Seq<Algorithm> algorithms, Seq<(string Name, Delegate Build)> models = default) =>
        Twice("algorithms", algorithms.Select(one => (one.Name, TypeOf(one))))
        ?? Twice("scenarios", algorithms.SelectMany(one => one.Families).Select(family => (family.Name, TypeOf(family.Build)))
            .Concat(algorithms.SelectMany(one => one.Models).Select(model => (model.Name, TypeOf(model.Build))))
            .Concat(models.Select(model => (model.Name, TypeOf(model.Build)))))
        ?? Twice("scenarios of the cluster", algorithms.SelectMany(one => one.OnCluster).Select(form => (form.Name, TypeOf(form.Build))))
        ?? Twice("lessons", algorithms.SelectMany(one => one.Lessons.Select(lesson => (lesson.Name, TypeOf(one)))))
        ?? Twice("mutants", algorithms.SelectMany(one => one.Mutants).Select(mutant => (mutant.Family.Name, mutant.Role ?? TypeOf(mutant.Family.Build))));

    private static string? Twice(string what, IEnumerable<(string Name, Type? Type)> all) =>
        all.GroupBy(one => one.Name, StringComparer.Ordinal).FirstOrDefault(same => same.Count() > 1) is { } same
            ? $"Two {what} are called \"{same.Key}\": {same.First().Type} has one, and {same.ElementAt(1).Type} another. Rename one of them."
            : null;

    /// <summary>The type whose code builds it: an algorithm is a value, and has none of its own.</summary>
    private static Type? TypeOf(Algorithm algorithm) =>
        TypeOf(algorithm.Families.Select(family => (Delegate)family.Build).Concat(algorithm.OnCluster.Select(form => form.Build)).FirstOrDefault());

    private static Type? TypeOf(Delegate? build)
    {
        var type = build?.Method.DeclaringType;
        while (type is { DeclaringType: { } outer } && type.Name.StartsWith('<'))
        {
            type = outer; // of a lambda, the type that has it
        }

        return type;
    }
}
