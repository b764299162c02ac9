using ActorLab.Core;

namespace ActorLab.Algorithms.Casper;

/// <summary>Proof of stake: Casper the Friendly Finality Gadget (Buterin and Griffith 2017).</summary>
public static class StakeAlgorithm
{
    public static Algorithm Value { get; } = new(StakeScenario.Name, StakeScenario.Summary)
    {
        Aliases = ["proof-of-stake"],
        Families = [StakeScenario.Family],
        Lessons = Lesson.Embedded(typeof(StakeAlgorithm), "proof-of-stake"),
        Mutants = StakeMutants.All,
        OnCluster = [StakeOnCluster.Form],
    };
}
