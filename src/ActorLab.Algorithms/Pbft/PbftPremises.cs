using ActorLab.Core;

namespace ActorLab.Algorithms.Pbft;

/// <summary>What PBFT's properties assume.</summary>
internal static class PbftPremises
{
    public static Seq<Premise> Of(PbftGroup group) =>
    [
        Premise.AtMostTraitors(group.F),
        Premises.EnoughNodes(group.Nodes.Count, 3, group.F),
        Premise.OfSetting(
            "any two quorums share a loyal replica",
            (2 * group.Quorum) - group.Nodes.Count > group.F,
            $"two quorums of {group.Quorum} among {group.Nodes.Count} need not share a loyal replica"),
        Premise.DurableDisks,
    ];
}
