using ActorLab.Core;
using static ActorLab.Algorithms.Quorum.QuorumProperties;

namespace ActorLab.Algorithms.Quorum;

/// <summary>What the properties of the quorum store assume.</summary>
internal static class QuorumPremises
{
    /// <summary>What a property assumes of the quorums, where all requests use the same ones.</summary>
    public static Seq<Premise> Of(string property, Ring ring, QuorumLevel level)
    {
        var (read, write) = (level.Read, level.Write);
        var strict = Premise.OfSetting("quorums are strict", !level.Sloppy, "sloppy quorums need not overlap");
        var overlap = Premise.OfSetting(
            "R + W > N", read + write > ring.Replicas, $"it needs R + W > N, and has R = {read}, W = {write} and N = {ring.Replicas}");
        var writeBack = Premise.OfSetting("reads write back", level.WriteBack, "reads do not write back what they return");
        return property switch
        {
            NoStaleRead or NoLostUpdate => [strict, overlap],
            ReadsNeverGoBack => [strict, overlap, writeBack],
            _ => [],
        };
    }
}
