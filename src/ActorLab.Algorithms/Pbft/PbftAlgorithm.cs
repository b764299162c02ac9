using ActorLab.Core;

namespace ActorLab.Algorithms.Pbft;

/// <summary>Practical Byzantine Fault Tolerance.</summary>
public static class PbftAlgorithm
{
    public static Algorithm Value { get; } = new(PbftScenario.Name, "A replicated key-value store that survives f traitors among 3f + 1 replicas.")
    {
        Families = [PbftScenario.Family, PbftScenario.Model],
        Lessons = Lesson.Embedded(typeof(PbftAlgorithm), "liars"),
        Mutants = PbftMutants.All,
        OnCluster = [PbftOnCluster.Form],
    };
}
