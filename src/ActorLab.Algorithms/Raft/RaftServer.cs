using ActorLab.Core;
using static ActorLab.Algorithms.Raft.RaftMessage;

namespace ActorLab.Algorithms.Raft;

/// <summary>
/// A Raft server: Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm (Extended Version)", 2014.
/// <para>
/// Servers that apply the same commands in the same order stay identical, so all they must agree on is a log. Raft lets
/// one server decide what goes into it. That leaves three problems, with a file each: choosing the leader (5.2), copying
/// its log (5.3), and making sure that no later leader undoes what it committed (5.4). This file has the terms that tell
/// an old leader from a new one (5.1). <see cref="Modules"/> holds the bookkeeping and the extensions.
/// </para>
/// </summary>
public partial class RaftServer : IRole<RaftState, RaftDisk, RaftMessage>
{
    public const string RoleName = "server";
    public const string ClientRoleName = "client";

    private readonly ElectionTimeout _electionTimeout;
    private readonly Timer _heartbeat;

    /// <param name="members">The initial voters.</param>
    /// <param name="options">The same for all servers.</param>
    public RaftServer(Set<NodeId> members, RaftOptions options)
    {
        Options = options;
        _electionTimeout = new ElectionTimeout(options);
        _heartbeat = Timer.Fixed("heartbeat", options.HeartbeatInterval);
        _findReply = FindReply;
        Modules = new RaftModules(this, members, options);
    }

    public RaftDisk EmptyDisk => RaftDisk.Empty;

    internal RaftModules Modules { get; private protected init; }

    protected RaftOptions Options { get; }

    /// <summary>A server starts as a follower that knows only what is on its disk.</summary>
    public virtual RaftState Boot(RaftDisk disk, Turn<RaftMessage> turn)
    {
        _electionTimeout.Start(turn);
        return Modules.Recover(disk, turn.Self.Node);
    }

    public RaftState Receive(RaftState state, Address sender, RaftMessage message, Turn<RaftMessage> turn)
    {
        var after = message switch
        {
            _ when Modules.Configurations.IsPeer(state, sender, turn.Self.Node) => HearPeer(state, sender, message, turn),

            // A message leaves only after the disk is written, so one to itself tells a server that its write is durable.
            RequestVoteReply own when sender == turn.Self => CountVote(state, sender, own, turn),
            Persisted own when sender == turn.Self => CountOwnCopy(state, own, turn),
            Elect when sender == Address.Outside => Modules.Transfer.ElectNow(state, turn),
            _ => state, // not from a server of this cluster
        };
        return AnnounceLeader(state, after, turn);
    }

    public RaftState Expire(RaftState state, Timer timer, Turn<RaftMessage> turn)
    {
        var after = timer.Name switch
        {
            "lease" => _electionTimeout.EndLease(state, turn), // the fixed first part of the election timeout
            "election" => StandForElection(state, turn),
            "heartbeat" => Beat(state, turn),
            _ => Modules.Expire(state, timer, turn),
        };
        return AnnounceLeader(state, after, turn);
    }

    /// <summary>
    /// Figure 2, all servers: a higher term means that there has been an election since this server last looked. Whatever
    /// it believed about the leader is out of date, so it becomes a follower before it handles the message.
    /// </summary>
    private RaftState HearPeer(RaftState state, Address sender, RaftMessage message, Turn<RaftMessage> turn)
    {
        if (Modules.CheckQuorum.Ignores(state, message))
        {
            return state;
        }

        if (message is IHasTerm { Term: var term } && term > state.CurrentTerm)
        {
            state = BecomeFollower(state, term, turn);
        }

        return message switch
        {
            RequestVote request => AnswerVote(state, sender, request, turn),
            RequestVoteReply reply => CountVote(state, sender, reply, turn),
            AppendEntries request => AnswerAppend(state, sender, request, turn),
            AppendEntriesReply reply => HearFollower(state, sender, reply, turn),
            _ => Modules.Receive(state, sender, message, turn),
        };
    }

    /// <summary>Figure 4: back to follower. Only a new term brings a new vote.</summary>
    internal RaftState BecomeFollower(RaftState state, long term, Turn<RaftMessage> turn)
    {
        Invariant.Require(term >= state.CurrentTerm, "Terms only grow");
        if (state.Role == ServerRole.Leader)
        {
            turn.Note($"steps down from term {state.CurrentTerm}");
            RedirectClients(state, term, turn);
            turn.Cancel(_heartbeat);
            state = Modules.BeforeSteppingDown(state, term, turn);
            _electionTimeout.Start(turn);
        }
        else if (state.LeaderId is not null)
        {
            _electionTimeout.ForgetLeader(turn);
        }

        return state with
        {
            Disk = term > state.CurrentTerm ? state.Disk with { CurrentTerm = term, VotedFor = null } : state.Disk,
            Role = ServerRole.Follower,
            LeaderId = null,
            Candidacy = null,
            Leadership = null,
            Incoming = null,
        };
    }

    internal static Address ServerOn(NodeId node) => new(node, RoleName);

    internal static void TellOtherVoters(RaftState state, RaftMessage message, Turn<RaftMessage> turn)
    {
        foreach (var voter in state.Voters)
        {
            if (voter != turn.Self.Node)
            {
                turn.Tell(ServerOn(voter), message);
            }
        }
    }
}
