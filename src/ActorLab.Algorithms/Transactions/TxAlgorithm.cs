using ActorLab.Core;

namespace ActorLab.Algorithms.Transactions;

/// <summary>A multi-version transactional store on entities.</summary>
public static class TxAlgorithm
{
    public static Algorithm Value { get; } = new(TxScenario.Name, TxScenario.Summary)
    {
        Aliases = ["transactions"],
        Families = [TxScenario.Family],
        Lessons = Lesson.Embedded(typeof(TxAlgorithm), "acid", "atomicity", "mvcc"),
        Mutants = TxMutants.All,
        OnCluster = [TxOnCluster.Form],
    };
}
