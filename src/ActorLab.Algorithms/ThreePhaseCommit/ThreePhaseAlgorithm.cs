using ActorLab.Core;

namespace ActorLab.Algorithms.ThreePhase;

/// <summary>Atomic commit that survives its coordinator, but not a partition.</summary>
public static class ThreePhaseAlgorithm
{
    public static Algorithm Value { get; } = new(ThreePhaseScenario.Name, ThreePhaseScenario.Family.Summary)
    {
        Aliases = ["three-phase-commit", "3pc"],
        Families = [ThreePhaseScenario.Family],
        Lessons = Lesson.Embedded(typeof(ThreePhaseAlgorithm), "three-phase-commit"),
        Mutants = ThreePhaseMutants.All,
        OnCluster = [ThreePhaseOnCluster.Form],
    };
}
