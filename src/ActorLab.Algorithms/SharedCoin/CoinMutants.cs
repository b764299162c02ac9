using ActorLab.Core;
using static ActorLab.Algorithms.SharedCoin.CoinScenario;

namespace ActorLab.Algorithms.SharedCoin;

/// <summary>Coins that are less shared than they should be.</summary>
public static class CoinMutants
{
    public static Seq<Mutant> All { get; } =
    [
        Of((nodes, t) => new SkipsTheSets(nodes, t), "A process waits for n - t sets of coins.", CommonCoins),
        Of((nodes, t) => new TakesTheMajority(nodes, t), "A single 0 among the coins makes the result 0.", CommonZero),
    ];

    private static Mutant Of<T>(Func<Set<NodeId>, int, T> coin, string givesUp, string breaks)
        where T : Coin =>
        Mutant.Of<T>(Family, givesUp, [breaks], given => With(given, coin)) with { Simulate = new("", FaultMixes.Overtaking) };

    private sealed class SkipsTheSets(Set<NodeId> nodes, int t) : Coin(nodes, t)
    {
        protected override int SetsNeeded => 1;
    }

    private sealed class TakesTheMajority(Set<NodeId> nodes, int t) : Coin(nodes, t)
    {
        protected override int SideOf(Map<NodeId, int> seen) => 2 * seen.Values.Sum() > seen.Count ? 1 : 0;
    }
}
