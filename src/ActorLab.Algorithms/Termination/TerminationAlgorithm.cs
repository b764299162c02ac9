using ActorLab.Core;

namespace ActorLab.Algorithms.Termination;

/// <summary>Finds out that spread-out work is done.</summary>
public static class TerminationAlgorithm
{
    public static Algorithm Value { get; } = new("termination", "Detects that a distributed computation has finished.")
    {
        Families = [TerminationScenario.Family],
        Mutants = TerminationMutants.All,
        OnCluster = [TerminationOnCluster.Form],
    };
}
