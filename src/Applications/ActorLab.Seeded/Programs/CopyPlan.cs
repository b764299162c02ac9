namespace ActorLab.Seeded;

/// <summary>What is changed in the copies of a program's assemblies, beside the <see cref="PreemptionPoints"/> in the user's own.</summary>
/// <param name="Shared">
/// What keeps its static fields: assemblies and types by their full names, where a star at the end stands for any rest. Null if
/// everything keeps them.
/// </param>
/// <param name="Probes">Null unless the program's runs may be traced.</param>
public sealed record CopyPlan(IReadOnlyList<string>? Shared, ProbePlan? Probes = null)
{
    /// <summary>The names of the packages that get <see cref="PreemptionPoints"/> too.</summary>
    public IReadOnlyList<string> Preempted { get; init; } = [];

    public bool Shares(string assembly, string type) => Shared is null || Lists(assembly) || Shared.Contains(type);

    private bool Lists(string assembly) =>
        Shared!.Any(name => name == assembly || (name[^1] == '*' && assembly.StartsWith(name[..^1], StringComparison.Ordinal)));
}
