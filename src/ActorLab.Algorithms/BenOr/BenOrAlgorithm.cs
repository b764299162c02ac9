using ActorLab.Core;

namespace ActorLab.Algorithms.BenOr;

/// <summary>Consensus by throwing coins.</summary>
public static class BenOrAlgorithm
{
    public static Algorithm Value { get; } = new("ben-or", "Consensus by flipping coins.")
    {
        Families = [BenOrScenario.Family, ByzantineScenario.Family],
        Lessons = Lesson.Embedded(typeof(BenOrAlgorithm), "ben-or"),
        Mutants = BenOrMutants.All,
        OnCluster = [BenOrOnCluster.Form],
    };
}
