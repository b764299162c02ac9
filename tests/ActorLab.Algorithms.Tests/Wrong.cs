using ActorLab.Core;

namespace ActorLab.Tests.Mutants;

/// <summary>Scenarios that are wrong on purpose, by the names that users know.</summary>
internal static class Wrong
{
    public static Scenario Of(string name, params ReadOnlySpan<(string Name, int Value)> values) => Mutant(name).Family.With(values);

    /// <summary>In the setting in which the checker finds it.</summary>
    public static Scenario Small(string name) => Mutant(name) is { Check: { } check } mutant
        ? check.World.ApplyTo(mutant.Family.With(check.Values))
        : throw new ArgumentException($"The checker does not look for {name}.");

    private static Mutant Mutant(string name) => BuiltIn.Algorithms.Mutants.Single(mutant => mutant.Family.Name == name);
}
