using ActorLab.Core;

namespace ActorLab.Cluster.Crdt;

/// <summary>Conflict-free replicated data types: data that needs no agreement.</summary>
public static class CrdtAlgorithm
{
    public static Algorithm Value { get; } = new("crdt", "Conflict-free replicated data types: data that needs no agreement.")
    {
        Families = [CrdtScenario.Family],
        Lessons = Lesson.Embedded(typeof(CrdtAlgorithm), "crdt"),
        Mutants = CrdtMutants.All,
        OnCluster = [CrdtOnCluster.Form],
    };
}
