using ActorLab.Core;

namespace ActorLab.Algorithms.Leases;

/// <summary>A lock that expires, and the token that makes that safe.</summary>
public static class LeaseAlgorithm
{
    public static Algorithm Value { get; } = new(LeaseScenario.Name, LeaseScenario.Family.Summary)
    {
        Aliases = ["leases"],
        Families = [LeaseScenario.Family],
        Lessons = Lesson.Embedded(typeof(LeaseAlgorithm), "leases"),
        Mutants = LeaseMutants.All,
        OnCluster = [LeaseOnCluster.Form],
    };
}
