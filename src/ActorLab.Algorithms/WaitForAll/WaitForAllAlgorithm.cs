using ActorLab.Core;

namespace ActorLab.Algorithms.WaitForAll;

/// <summary>Consensus that waits for every input, and so for ever if one is missing.</summary>
public static class WaitForAllAlgorithm
{
    public static Algorithm Value { get; } = new("wait-for-all", "Consensus that waits for every input, and blocks if one is missing.")
    {
        Families = [WaitForAllScenario.Family],
        Mutants = WaitForAllMutants.All,
    };
}
