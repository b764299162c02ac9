using ActorLab.Core;
using static ActorLab.Algorithms.BenOr.BenOrMessage;

namespace ActorLab.Algorithms.BenOr;

/// <summary>What a traitor may say. Protocol B survives it; protocol A does not.</summary>
public static class BenOrLies
{
    /// <summary>Any value, in the round and the step in which it should speak.</summary>
    public static IEnumerable<BenOrMessage> Any(Address to, BenOrMessage truth) => truth switch
    {
        Report report => [report with { Value = 0 }, report with { Value = 1 }],
        Proposal proposal => [proposal with { Value = 0 }, proposal with { Value = 1 }, proposal with { Value = null }],
        _ => [],
    };

    internal static Seq<TraitorStrategy> Strategies(Set<NodeId> nodes) =>
    [
        new("two-faced", (self, to, truth) => [Claiming(truth, TraitorStrategy.Deceives(nodes, self, to) ? 1 : 0)]),
        TraitorStrategy.Silent,
        new("contrary", (_, _, truth) => [Claiming(truth, ((BenOrMessage)truth).Content().Value == 0 ? 1 : 0)]),

        // Everything to everybody: the first message to arrive counts, so the checker tries every combination.
        new("double-talk", (_, to, truth) => [.. Any(to, (BenOrMessage)truth)]),
    ];

    private static BenOrMessage Claiming(object truth, int value) =>
        truth is Report report ? report with { Value = value } : (Proposal)truth with { Value = value };
}
