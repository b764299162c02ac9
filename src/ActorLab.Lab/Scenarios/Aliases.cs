using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>Looks algorithms up by their <see cref="Algorithm.Aliases"/>. A real name always wins.</summary>
internal static class Aliases
{
    /// <summary>The name that the checker and the simulator use; any other name is returned unchanged.</summary>
    public static string Family(string name) =>
        Find(name) is { Families: [var first, ..] } && !AlgorithmIndex.CheckNames.Contains(name) ? first.Name : name;

    /// <summary>The name that nodes use; any other name is returned unchanged.</summary>
    public static string Scenario(string name) =>
        new[] { name, AlgorithmIndex.AsChecked + name, Find(name)?.OnCluster.FirstOrDefault()?.Name, AlgorithmIndex.AsChecked + Family(name) }
            .OfType<string>().FirstOrDefault(AlgorithmIndex.RunsOnNodes, name);

    public static IReadOnlyList<string> Of(string scenario) =>
        [.. Lab.Known.Where(one => one.OnCluster is [var first, ..] && first.Name == scenario).SelectMany(one => one.Aliases)];

    private static Algorithm? Find(string name) =>
        Lab.Known.FirstOrDefault(algorithm => algorithm.Aliases.Contains(name, StringComparer.OrdinalIgnoreCase));
}
