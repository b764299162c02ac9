using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>Looks algorithms up by their <see cref="Algorithm.Aliases"/>. A real name always wins.</summary>
internal static class Aliases
{
    /// <summary>The name that nodes use; any other name is returned unchanged.</summary>
    public static string Scenario(string name) => AlgorithmIndex.Known.ScenarioName(name);

    public static IReadOnlyList<string> Of(string scenario) =>
        [.. AlgorithmIndex.Known.All.Where(one => one.OnCluster is [var first, ..] && first.Name == scenario)
            .SelectMany(one => one.Aliases)];
}
