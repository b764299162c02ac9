using ActorLab.Algorithms.Consensus;
using ActorLab.Core;

namespace ActorLab.Algorithms.King;

/// <summary>Consensus, as long as the rounds are synchronous. A traitor has no input and no decision, so only loyal nodes count.</summary>
internal static class KingProperties
{
    public const string Agreement = "Agreement", Validity = "Validity";

    private static readonly Seq<Property> Safety =
    [
        ConsensusProperties.Agreement with { Claim = "No two loyal nodes decide on different values." },
        ConsensusProperties.Validity with { Claim = "If all loyal nodes have the same input, they decide on it." },
    ];

    private static readonly Property Decides = new Property.Sometimes(
        "A Value Is Decided", "There is a run that decides.", world => ConsensusProperties.EachDecision.Count!(world) > 0);

    /// <param name="isOpen">Whether either value can be decided. Fixed inputs may rule one out.</param>
    public static Seq<Property> For(bool isOpen) =>
        isOpen ? [.. Safety, ConsensusProperties.ZeroIsDecided, ConsensusProperties.OneIsDecided] : [.. Safety, Decides];

    public static Assumption Synchrony(Set<NodeId> loyal) => new(
        "every message of a loyal node arrives in its round",
        world => world.All<KingState>().All(one => !one.State.Missed.Any(loyal.Contains)));
}
