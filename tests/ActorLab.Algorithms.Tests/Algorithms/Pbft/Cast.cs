using ActorLab.Algorithms.KeyValue;
using ActorLab.Algorithms.Pbft;
using ActorLab.Core;
using static ActorLab.Algorithms.Pbft.PbftMessage;

namespace ActorLab.Tests.Pbft;

/// <summary>Holds every key of a group, so that a test can speak as any replica. Replicas count from 0, as in the paper.</summary>
internal sealed class Cast(int f = 1, int period = 100, bool signatures = false)
{
    private readonly Map<NodeId, PbftKeys> _keys = PbftKeys.For(NodeId.Range((3 * f) + 1), signatures);

    public PbftGroup Group { get; } = new(NodeId.Range((3 * f) + 1), f) { Period = period, PageBytes = 32 };

    public PbftKeys this[long replica] => _keys[Group.PrimaryOf(replica)];

    public OneRole<ReplicaState, ReplicaDisk, PbftMessage> Replica(long number) => new($"{this[number].Node}/replica", new Replica(Group, this[number]));

    public OneRole<PbftClientState, ClientDisk, PbftMessage> Client() => new("n1/client", new PbftClient(Group, this[0]));

    public Request Request(string value, long timestamp = 1) => this[0].Sign(new Request(timestamp, 1, new KvCommand.Append("k", value)));

    public PrePrepare PrePrepare(long view, long number, params Seq<Request> batch) =>
        this[view].Sign(new PrePrepare(view, number, this[0].DigestOf(batch)) { Batch = batch });

    public Committed Committed(long number, params Seq<Request> batch) => new(All(new Commit(0, number, this[0].DigestOf(batch)), 0, 1, 2), batch);

    public Seq<T> All<T>(T message, params IEnumerable<int> signers)
        where T : Signed => [.. signers.Select(signer => this[signer].Sign(message))];
}

internal static class Relay
{
    /// <summary>Only signatures count, so everything may as well come through n1.</summary>
    public static OneRole<ReplicaState, ReplicaDisk, PbftMessage> Gets(
        this OneRole<ReplicaState, ReplicaDisk, PbftMessage> replica, params IEnumerable<PbftMessage> messages) =>
        messages.Aggregate(replica, (role, message) => role.Hear("n1/replica", message));
}
