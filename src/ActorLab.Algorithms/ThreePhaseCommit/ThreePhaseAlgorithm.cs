using ActorLab.Core;

namespace ActorLab.Algorithms.ThreePhase;

/// <summary>Atomic commit that survives its coordinator, but not a partition.</summary>
public static class ThreePhaseAlgorithm
{
    public static Algorithm Value { get; } = new(ThreePhaseScenario.Name, ThreePhaseScenario.Family.Summary)
    {
        Aliases = ["3pc", "three-phase-commit"],
        Families = [ThreePhaseScenario.Family],
        Mutants = ThreePhaseMutants.All,
        OnCluster = [ThreePhaseOnCluster.Form],
    };
}
