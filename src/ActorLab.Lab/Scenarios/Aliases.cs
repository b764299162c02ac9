using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>Looks algorithms up by their <see cref="Algorithm.Aliases"/>. A real name always wins.</summary>
internal static class Aliases
{
    /// <summary>The name that nodes use; any other name is returned unchanged.</summary>
    public static string Scenario(string name) =>
        new[]
        {
            name,
            AlgorithmIndex.Known.WithAlias(name) is { OnCluster: [var own, ..] } algorithm && algorithm.Name == name ? own.Name : null,
            AlgorithmIndex.AsChecked + name,
            AlgorithmIndex.Known.WithAlias(name)?.OnCluster.FirstOrDefault()?.Name,
            AlgorithmIndex.AsChecked + AlgorithmIndex.Known.FamilyName(name),
        }.OfType<string>().FirstOrDefault(AlgorithmIndex.RunsOnNodes, name);

    public static IReadOnlyList<string> Of(string scenario) =>
        [.. AlgorithmIndex.Known.All.Where(one => one.OnCluster is [var first, ..] && first.Name == scenario)
            .SelectMany(one => one.Aliases)];
}
