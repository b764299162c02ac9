using ActorLab.Core;

namespace ActorLab.Cluster.Crdt;

/// <summary><see cref="CrdtAlgorithm"/> without Akka's replicator, which needs a real node: this much runs in a browser.</summary>
internal static class CrdtRoles
{
    public static Algorithm Algorithm { get; } = new("crdt", "Conflict-free replicated data types: data that needs no agreement.")
    {
        Families = [CrdtScenario.Family],
        Lessons = Lesson.Embedded(typeof(CrdtRoles), "crdt", "replicator"),
        Mutants = CrdtMutants.All,
    };
}
