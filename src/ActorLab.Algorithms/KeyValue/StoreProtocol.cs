using ActorLab.Core;

namespace ActorLab.Algorithms.KeyValue;

using Input = ClientInput<KvCommand, KvReply>;

/// <summary>How the clients of a replicated store speak, whatever protocol its servers agree by.</summary>
/// <param name="serverOn">The role that clients ask on a node.</param>
public sealed class StoreProtocol(Func<NodeId, Address> serverOn) : IClientProtocol<KvCommand, KvReply, StoreMessage>
{
    /// <summary>Clients read at the server of their own node, which asks its leader how far it must be.</summary>
    public bool ReadsHere { get; init; }

    /// <summary>What a client says whose server is none of those that serve.</summary>
    public Func<NodeId, string> Outside { get; init; } = node => $"{node} is not one of the servers: ask another node.";

    /// <summary>An answer counts when so many servers gave the same: f + 1 where f of them may lie.</summary>
    public int EqualAnswers { get; init; } = 1;

    /// <summary>All servers: a client that waits for several equal answers asks all of them.</summary>
    public Seq<Address> Servers { get; init; }

    /// <summary>Reads go through the log like writes, so that all servers give the same answer.</summary>
    public bool OrdersReads { get; init; }

    public NodeId? ServerFor(KvCommand read, NodeId self, NodeId? leader) =>
        AccessOf(read) == Access.StaleRead || (ReadsHere && leader is not null) ? self : leader;

    public Address ServerOn(NodeId node) => serverOn(node);

    public Access AccessOf(KvCommand command) => OrdersReads ? Access.Write : KvStore.Instance.AccessOf(command);

    public int SizeOf(KvCommand command) => KvStore.Instance.SizeOf(command);

    public StoreMessage OpenSession(long nonce) => new StoreMessage.OpenSession(nonce);

    public StoreMessage Request(long session, long number, long firstOutstanding, KvCommand command) =>
        new StoreMessage.Request(session, number, firstOutstanding, command);

    public StoreMessage Read(long number, KvCommand command) => new StoreMessage.Read(number, command);

    public StoreMessage FindLeader() => new StoreMessage.FindLeader();

    public string WhySilent(NodeId node, NodeId leader) => EqualAnswers == 1
        ? $"The leader {leader} did not answer {node} in time."
        : $"Fewer than {EqualAnswers} servers gave {node} the same answer in time.";

    public string WhyOutside(NodeId node) => Outside(node);

    public Input? Understand(StoreMessage message) => message switch
    {
        StoreMessage.Reply reply => new Input.Replied(reply.Session, reply.Number, reply.Result),
        StoreMessage.ReadReply reply => new Input.ReadReplied(reply.Number, reply.Result),
        StoreMessage.LeaderIs known => new Input.LeaderIs(known.Term, known.Leader, known.IsOutside),
        StoreMessage.NotLeader not => new Input.NotLeader(not.Access, not.Number, not.Term, not.Leader),
        StoreMessage.Refused refused => new Input.Refused(refused.Access, refused.Number, refused.Reason),
        StoreMessage.SessionOpened opened => new Input.SessionOpened(opened.Nonce, opened.Session),
        StoreMessage.SessionExpired expired => new Input.SessionExpired(expired.Session),
        _ => null,
    };
}
