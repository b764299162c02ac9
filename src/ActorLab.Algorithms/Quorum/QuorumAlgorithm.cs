using ActorLab.Core;

namespace ActorLab.Algorithms.Quorum;

/// <summary>Quorum registers: Gifford 1979; Attiya, Bar-Noy and Dolev 1995; Dynamo 2007.</summary>
public static class QuorumAlgorithm
{
    internal const string Summary = "A store without a leader: of a key's N replicas, a read waits for R and a write for W.";

    public static Algorithm Value { get; } = new(QuorumScenario.Name, Summary)
    {
        Aliases = ["dynamo"],
        Families = [QuorumScenario.Family, QuorumScenario.Handoff],
        Lessons = Lesson.Embedded(typeof(QuorumAlgorithm), "cap", "pacelc"),
        Mutants = QuorumMutants.All,
        OnCluster = [QuorumOnCluster.Form],
    };
}
