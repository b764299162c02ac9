using ActorLab.Algorithms.BenOr;
using ActorLab.Core;

namespace ActorLab.Algorithms.SharedCoin;

/// <summary>The two messages of a toss, and those of the protocol that uses it. Each round has its own toss.</summary>
public abstract record CoinMessage
{
    /// <summary>myCoin: the sender's local coin.</summary>
    public sealed record MyCoin(int Round, int Value) : CoinMessage;

    /// <summary>mySet: the first n - t local coins that the sender saw.</summary>
    public sealed record MySet(int Round, Map<NodeId, int> Coins) : CoinMessage;

    /// <summary>A report or a proposal.</summary>
    public sealed record OfBenOr(BenOrMessage Message) : CoinMessage;
}
