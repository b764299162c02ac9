using ActorLab.Core;

namespace ActorLab.Algorithms.Liars;

/// <summary>PBFT's traitors in protocols that tolerate only crashes.</summary>
public static class LiarsAlgorithm
{
    public static Algorithm Value { get; } = new("liars", "Raft and Multi-Paxos with one node that lies.")
    {
        Families = [LyingRaft.Family, LyingPaxos.Family],
        OnCluster = [LyingRaft.Form],
    };
}
