using ActorLab.Core;

namespace ActorLab.Algorithms.ByzantineGenerals;

/// <summary>Byzantine generals: orders that traitors twist, with oral and with signed messages.</summary>
public static class GeneralsAlgorithm
{
    public static Algorithm Value { get; } = new("generals", "Byzantine generals: orders that traitors twist, with oral and with signed messages.")
    {
        Aliases = ["byzantine-generals", "byzantine"],
        Families = [GeneralsScenario.Family, GeneralsScenario.AgreementFamily, SignedScenario.Family, CampScenario.Family],
        Lessons = Lesson.Embedded(typeof(GeneralsAlgorithm), "byzantine-generals"),
        Mutants = [.. GeneralsMutants.All, .. SignedMutants.All, .. CampMutants.All],
        OnCluster = [GeneralsOnCluster.Form],
    };
}
