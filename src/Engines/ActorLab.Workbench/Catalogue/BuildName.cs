using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>
/// The name of a build: of the code that takes turns, and of the algorithms that are there. Another build may take other steps from the
/// same decisions.
/// </summary>
internal static class BuildName
{
    /// <param name="algorithms">Those of the program.</param>
    /// <param name="hosts">Types of the code that drives the roles.</param>
    public static string Of(Seq<Algorithm> algorithms, params Type[] hosts) => string.Join("-", hosts
        .Append(typeof(Scenario)).Select(type => type.Module)
        .Concat(algorithms.SelectMany(algorithm => algorithm.Families).Select(family => family.Build.Method.Module))
        .Concat(algorithms.SelectMany(algorithm => algorithm.Models).Select(model => model.Build.Method.Module))
        .Distinct()
        .Select(module => module.ModuleVersionId.ToString("N")[..8]));
}
