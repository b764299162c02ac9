using ActorLab.Core;

namespace ActorLab.Algorithms.Raft;

/// <summary>A replicated log with a strong leader, and the key-value store on it.</summary>
public static class RaftAlgorithm
{
    public static Algorithm Value { get; } = new("raft", "A replicated log with a strong leader, and the key-value store on it.")
    {
        Families = [RaftScenario.Family],
        Lessons = Lesson.Embedded(typeof(RaftAlgorithm), "raft", "raft-partition"),
        Mutants = RaftMutants.All,
        OnCluster = [RaftOnCluster.Form],
    };
}
