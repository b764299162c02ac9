using ActorLab.Core;

namespace ActorLab.Algorithms.MultiPaxos;

/// <summary>A log of Paxos decisions, and the key-value store that it replicates.</summary>
public static class MultiPaxosAlgorithm
{
    public static Algorithm Value { get; } = new("multi-paxos", "A log of Paxos decisions, and the key-value store that it replicates.")
    {
        Aliases = ["multi-paxos"], // nodes know it as paxos
        Families = [MultiPaxosScenario.Family],
        Lessons = Lesson.Embedded(typeof(MultiPaxosAlgorithm), "multi-paxos"),
        Mutants = MultiPaxosMutants.All,
        OnCluster = [MultiPaxosOnCluster.Form],
    };
}
