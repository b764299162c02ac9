using ActorLab.Core;

namespace ActorLab.Algorithms.AtomicCommit;

/// <summary>Two-phase commit: transactions over several nodes, all or nothing.</summary>
public static class CommitAlgorithm
{
    public static Algorithm Value { get; } = new("commit", "Two-phase commit: transactions over several nodes, all or nothing.")
    {
        Aliases = ["two-phase-commit", "2pc", "two-phase"],
        Families = [CommitScenario.Family],
        Lessons = Lesson.Embedded(typeof(CommitAlgorithm), "two-phase-commit"),
        Mutants = CommitMutants.All,
        OnCluster = [CommitOnCluster.Form],
    };
}
