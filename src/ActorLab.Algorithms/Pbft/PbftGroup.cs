using ActorLab.Core;
using static ActorLab.Algorithms.Pbft.PbftMessage;

namespace ActorLab.Algorithms.Pbft;

/// <summary>The replicas, and the settings that they share.</summary>
/// <param name="Nodes">Each has a replica.</param>
/// <param name="F">How many of them may be faulty.</param>
public sealed record PbftGroup(Set<NodeId> Nodes, int F)
{
    public const string ReplicaRole = "replica";
    public const string ClientRole = "client";

    /// <summary>The smallest size at which any two quorums share a loyal replica: 2f + 1 of 3f + 1.</summary>
    public int Quorum { get; init; } = ((Nodes.Count + F) / 2) + 1;

    /// <summary>Sequence numbers between checkpoints.</summary>
    public int Period { get; init; } = 32;

    /// <summary>The paper's k: the distance between the watermarks.</summary>
    public int Window => 2 * Period;

    public int MaxBatch { get; init; } = 128;

    public int PageBytes { get; init; } = 256 * 1_024;

    /// <summary>How long a backup waits for a request to execute before it suspects the primary.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>Makes the group finite for the checker; null for a group that serves clients.</summary>
    public ClosedModel? Model { get; init; }

    public Seq<Address> Replicas { get; } = [.. Nodes.Select(ReplicaOn)];

    public static Address ReplicaOn(NodeId node) => new(node, ReplicaRole);

    public NodeId PrimaryOf(long view) => Nodes[(int)(view % Nodes.Count)];

    /// <summary>Section 4.3: h &lt; n ≤ h + k.</summary>
    public bool IsBetweenWatermarks(long low, long number) => low < number && number <= low + Window;

    /// <summary>The highest of these views, one from each replica, that at least one loyal replica has reached.</summary>
    public long CredibleView(IEnumerable<long> views) => views.OrderDescending().Skip(F).FirstOrDefault();
}

/// <summary>A group without clients and without retransmission.</summary>
/// <param name="Requests">Every replica has these from the start.</param>
/// <param name="LastView">Nobody times out in this view: by then the timeout has outgrown the network's delays.</param>
public sealed record ClosedModel(Seq<Request> Requests, long LastView);
