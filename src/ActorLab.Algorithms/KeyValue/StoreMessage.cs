using ActorLab.Core;
using MemoryPack;

namespace ActorLab.Algorithms.KeyValue;

/// <summary>
/// What the clients of a replicated store and its servers say to each other, whatever protocol the servers agree by. Its
/// tags begin at 20: those of the protocols are below.
/// </summary>
[MemoryPackable]
[MemoryPackUnion(20, typeof(OpenSession))]
[MemoryPackUnion(21, typeof(SessionOpened))]
[MemoryPackUnion(22, typeof(SessionExpired))]
[MemoryPackUnion(23, typeof(Request))]
[MemoryPackUnion(24, typeof(Reply))]
[MemoryPackUnion(25, typeof(Read))]
[MemoryPackUnion(26, typeof(ReadReply))]
[MemoryPackUnion(27, typeof(NotLeader))]
[MemoryPackUnion(28, typeof(Refused))]
[MemoryPackUnion(29, typeof(FindLeader))]
[MemoryPackUnion(30, typeof(LeaderIs))]
public abstract partial record StoreMessage : ISharedMessage
{
    /// <summary>From a client: open a session. Answered with <see cref="SessionOpened"/> when the log has it.</summary>
    [MemoryPackable]
    public sealed partial record OpenSession(long Nonce) : StoreMessage;

    [MemoryPackable]
    public sealed partial record SessionOpened(long Nonce, long Session) : StoreMessage;

    /// <summary>There is no such session any more.</summary>
    [MemoryPackable]
    public sealed partial record SessionExpired(long Session) : StoreMessage;

    /// <summary>From a client to a leader: apply this command once.</summary>
    /// <param name="Session">The client's session.</param>
    /// <param name="Number">Its number in the session, from 1; the same when it is sent again.</param>
    /// <param name="FirstOutstanding">The client waits for no reply below this number.</param>
    /// <param name="Command">What to apply.</param>
    [MemoryPackable]
    public sealed partial record Request(long Session, long Number, long FirstOutstanding, KvCommand Command) : StoreMessage
    {
        /// <summary>What the log says of it.</summary>
        public LogCommand.Operation From(Address client) => new(client, Session, Number, FirstOutstanding, Command);
    }

    [MemoryPackable]
    public sealed partial record Reply(long Session, long Number, KvReply Result) : StoreMessage;

    /// <summary>From a client: answer a command that changes nothing.</summary>
    [MemoryPackable]
    public sealed partial record Read(long Number, KvCommand Command) : StoreMessage;

    [MemoryPackable]
    public sealed partial record ReadReply(long Number, KvReply Result) : StoreMessage;

    /// <summary>The sender does not lead, and will not answer these requests.</summary>
    /// <param name="Access">Whether it was a read or a write.</param>
    /// <param name="Number">Its number; 0 for all that the client asked of it.</param>
    /// <param name="Term">The highest term that the sender heard of, in the protocol's own count.</param>
    /// <param name="Leader">Whom it takes for the leader of that term.</param>
    [MemoryPackable]
    public sealed partial record NotLeader(Access Access, long Number, long Term, NodeId? Leader) : StoreMessage;

    /// <summary>The leader does not take a request.</summary>
    [MemoryPackable]
    public sealed partial record Refused(Access Access, long Number, string Reason) : StoreMessage, IWorded
    {
        public object WithoutWording() => this with { Reason = "" };
    }

    /// <summary>From a client: who leads?</summary>
    [MemoryPackable]
    public sealed partial record FindLeader : StoreMessage;

    /// <summary>To the clients that ask this server's node, when asked and whenever it changes.</summary>
    [MemoryPackable]
    public sealed partial record LeaderIs(long Term, NodeId? Leader) : StoreMessage
    {
        /// <summary>It knows no leader, and is no member itself.</summary>
        public bool IsOutside { get; init; }
    }
}
