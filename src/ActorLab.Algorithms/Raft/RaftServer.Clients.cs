using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;

namespace ActorLab.Algorithms.Raft;

/// <content>
/// Section 8, client interaction. <see cref="StoreServer.Take"/>, which Multi-Paxos shares, redirects clients to the
/// leader and hands their commands and reads to the methods here.
/// </content>
public partial class RaftServer : IStoreServer<RaftState, RaftMessage>, IServes<RaftState, RaftChange, RaftMessage>
{
    private readonly ReplicatedStore.Lookup _findReply;

    /// <summary>The wire tag of an operator's request, which <see cref="RaftMessage"/> leaves free.</summary>
    public byte OperationTag => 11;

    /// <summary>How clients reach these servers.</summary>
    public static StoreProtocol ProtocolFor(RaftOptions options) => new(ServerOn)
    {
        ReadsHere = options.FollowerReads,
        Outside = node => $"{node} is not a member of the Raft cluster: ask another node, or make it a member (raft add {node}).",
    };

    public RaftState Hear(RaftState state, Address client, StoreMessage message, Turn<RaftMessage> turn) =>
        AnnounceLeader(state, this.Take(state, client, message, turn), turn);

    public RaftState Serve(RaftState state, Invoke invoke, RaftChange change, Turn<RaftMessage> turn) =>
        AnnounceLeader(state, Modules.Admin.Take(state, invoke.Operation, change, turn), turn);

    public bool Leads(RaftState state) => state.Role == ServerRole.Leader;

    public StoreMessage.LeaderIs LeaderKnownTo(RaftState state, Turn<RaftMessage> turn) =>
        new(state.CurrentTerm, state.LeaderId) { IsOutside = Configurations.IsOutside(state, turn.Self.Node) };

    public string? WhyBusy(RaftState leader) => LeadershipTransfer.WhyBusy(leader) ?? Modules.Batching.WhyBusy(leader);

    public RaftState TakeCommand(RaftState leader, LogCommand command, Turn<RaftMessage> turn) =>
        Modules.Batching.Holds(leader) ? Modules.Batching.Add(leader, command, turn) : Propose(leader, command, turn);

    public RaftState TakeRead(RaftState state, Address client, StoreMessage.Read read, Turn<RaftMessage> turn) =>
        MayAnswerAtOnce(state, read.Command) ? LeaderReads.Answer(state, client, read.Number, read.Command, turn)
        : Leads(state) ? Modules.LeaderReads.Take(state, client, read, turn)
        : Modules.FollowerReads.Take(state, client, read, turn);

    /// <summary>
    /// A leader may have been replaced without knowing it, and would then return stale data. Unless the client accepts
    /// that, a read waits until the leader has committed its no-op and a majority has answered a fresh heartbeat.
    /// </summary>
    protected virtual bool MayAnswerAtOnce(RaftState state, KvCommand read) =>
        KvStore.Instance.AccessOf(read) == Access.StaleRead;

    /// <summary>
    /// A client whose leader crashed cannot tell whether its command was committed, so it retries, and the log may hold
    /// the command twice. The second copy is recognised by its serial number and gets the first one's reply.
    /// </summary>
    protected virtual (RequestStatus Status, KvReply? Reply) FindReply(
        SessionTable<KvReply> sessions, LogCommand.Operation operation) => ReplicatedStore.Find(sessions, operation);

    /// <summary>Figure 2, all servers: apply committed entries in order. The leader also answers their clients.</summary>
    private RaftState Apply(RaftState state, long commitIndex, Turn<RaftMessage> turn)
    {
        var draft = new StoreDraft(new ReplicatedStore(state.Machine, state.Sessions), Options.MaxSessions, _findReply);
        var answers = Seq<(Address Client, StoreMessage Message)>.Empty;
        for (var index = state.LastApplied + 1; index <= commitIndex; index++)
        {
            var command = state.Log[index].Command;
            if (draft.Apply(command, index, wantsAnswer: Leads(state)) is { } answer)
            {
                answers = answers.Add((command.Asker!.Value, answer));
            }
        }

        var store = draft.ToStore();
        foreach (var (client, answer) in answers.Span)
        {
            // A restarted leader applies its whole log again. It skips the replies that clients are known to have.
            if (answer is not StoreMessage.Reply reply
                || store.Sessions.Find(reply.Session, reply.Number).Status != RequestStatus.Acknowledged)
            {
                turn.Tell(client, answer);
            }
        }

        return state with { CommitIndex = commitIndex, LastApplied = commitIndex, Machine = store.Machine, Sessions = store.Sessions };
    }

    /// <summary>A leader that steps down cannot know what will become of its uncommitted entries. Their clients retry.</summary>
    private static void RedirectClients(RaftState leader, long term, Turn<RaftMessage> turn)
    {
        var waiting = leader.Leadership!.Reads.Clients.Union(leader.Leadership.Batch.Clients);
        for (var index = leader.CommitIndex + 1; index <= leader.Log.LastIndex; index++)
        {
            waiting = leader.Log[index].Command.Asker is { } client ? waiting.Add(client) : waiting;
        }

        turn.Tell(waiting, new StoreMessage.NotLeader(Access.Write, 0, term, null));
    }

    /// <summary>Tells the client on this node when the leader changes, so that it need not poll.</summary>
    private RaftState AnnounceLeader(RaftState before, RaftState after, Turn<RaftMessage> turn)
    {
        if (before.LeaderId == after.LeaderId && (after.LeaderId is null || before.CurrentTerm == after.CurrentTerm))
        {
            return after;
        }

        if (Options.HasClients)
        {
            turn.Tell(new Address(turn.Self.Node, ClientRoleName), LeaderKnownTo(after, turn));
        }

        return Modules.FollowerReads.Redirect(after, turn);
    }
}
