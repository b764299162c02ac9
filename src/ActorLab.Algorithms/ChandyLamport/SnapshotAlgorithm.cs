using ActorLab.Core;

namespace ActorLab.Algorithms.ChandyLamport;

/// <summary>Global states of a running system, recorded while it runs.</summary>
public static class SnapshotAlgorithm
{
    public static Algorithm Value { get; } = new("snapshot", "Global states of a running system, recorded while it runs.")
    {
        Aliases = ["chandy-lamport"],
        Families = [SnapshotScenario.Family],
        Lessons = Lesson.Embedded(typeof(SnapshotAlgorithm), "chandy-lamport"),
        Mutants = SnapshotMutants.All,
        OnCluster = [SnapshotOnCluster.Form],
    };
}
