using ActorLab.Core;

namespace ActorLab.Algorithms.RotatingCoordinator;

/// <summary>Consensus with coordinators that take turns, and suspicions.</summary>
public static class CoordinatorAlgorithm
{
    public static Algorithm Value { get; } = new("rotating-coordinator", "Consensus with coordinators that take turns, and suspicions.")
    {
        Families = [CoordinatorScenario.Family],
        Lessons = Lesson.Embedded(typeof(CoordinatorAlgorithm), "flp"),
        Mutants = CoordinatorMutants.All,
    };
}
