using ActorLab.Core;

namespace ActorLab.Algorithms.Nakamoto;

/// <summary>Proof of work (Nakamoto 2008), with double spending and selfish mining (Eyal and Sirer 2014).</summary>
public static class ChainAlgorithm
{
    public static Algorithm Value { get; } = new(ChainScenario.Name, ChainScenario.Summary)
    {
        Aliases = ["proof-of-work"],
        Families = [ChainScenario.Family, RaceScenario.DoubleSpending, RaceScenario.Selfish],
        Lessons = Lesson.Embedded(typeof(ChainAlgorithm), "proof-of-work", "attacks"),
        Mutants = ChainMutants.All,
        OnCluster = [ChainOnCluster.Form, RaceOnCluster.Form],
    };
}
