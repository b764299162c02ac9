using ActorLab.Algorithms.Consensus;
using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;
using static ActorLab.Algorithms.Raft.RaftMessage;

namespace ActorLab.Algorithms.Raft;

/// <content>
/// Section 5.2, leader election. A server votes once in a term and a winner needs a majority. Two majorities share a
/// server, so no term has two leaders: Election Safety.
/// </content>
public partial class RaftServer
{
    /// <summary>The election timeout has elapsed: the leader is silent, or the last election had no winner.</summary>
    private RaftState StandForElection(RaftState state, Turn<RaftMessage> turn)
    {
        Invariant.Require(state.Role != ServerRole.Leader, "A leader has no election timeout");
        if (!Configurations.MayStand(state, turn.Self.Node))
        {
            return state with { LeaderId = null }; // the next message from a leader restarts the timeout
        }

        _electionTimeout.Start(turn); // a new random length, or candidates that split the vote would split it again
        return Options.PreVote ? Modules.PreVote.Ask(state, turn) : BecomeCandidate(state, disruptive: false, turn);
    }

    /// <summary>
    /// Figure 2, candidates: increment the term, vote for self, send RequestVote to the others. The candidate's own vote
    /// is a message too, so it counts only once it is on disk: nobody wins a term that a crash could make it forget.
    /// </summary>
    internal static RaftState BecomeCandidate(RaftState state, bool disruptive, Turn<RaftMessage> turn)
    {
        var term = state.CurrentTerm + 1;
        turn.Note($"stands for election in term {term}");
        turn.Tell(turn.Self, new RequestVoteReply(term, VoteGranted: true));
        TellOtherVoters(state, new RequestVote(term, state.Log.LastIndex, state.Log.LastTerm, disruptive), turn);
        return state with
        {
            Disk = state.Disk with { CurrentTerm = term, VotedFor = turn.Self.Node },
            Role = ServerRole.Candidate,
            LeaderId = null,
            Candidacy = new Candidacy([], []),
            Incoming = null,
        };
    }

    /// <summary>Figure 2, RequestVote RPC, receiver implementation.</summary>
    private RaftState AnswerVote(RaftState state, Address candidate, RequestVote request, Turn<RaftMessage> turn)
    {
        var granted = request.Term == state.CurrentTerm // step 1
            && (state.Disk.VotedFor is null || state.Disk.VotedFor == candidate.Node) // step 2
            && IsUpToDate(state, request.LastLogIndex, request.LastLogTerm);
        turn.Tell(candidate, new RequestVoteReply(state.CurrentTerm, granted));
        if (!granted)
        {
            return state;
        }

        Invariant.Require(state.Role is ServerRole.Follower or ServerRole.PreCandidate, "Leaders and candidates have voted");
        if (state.LeaderId is null) // otherwise the leader has just restarted the timeout
        {
            _electionTimeout.Start(turn); // give this candidate time to win before competing with it
        }

        return state.Disk.VotedFor == candidate.Node
            ? state // section 5.5: a repeated request gets the same answer
            : state with { Disk = RecordVote(state.Disk, candidate.Node), Role = ServerRole.Follower, Candidacy = null };
    }

    /// <summary>The vote goes to disk, because a server that forgot it could vote twice in one term.</summary>
    protected virtual RaftDisk RecordVote(RaftDisk disk, NodeId candidate) => disk with { VotedFor = candidate };

    private RaftState CountVote(RaftState state, Address voter, RequestVoteReply reply, Turn<RaftMessage> turn)
    {
        if (state.Role != ServerRole.Candidate || reply.Term != state.CurrentTerm)
        {
            return state; // that election is over
        }

        // Unlike in Figure 4, a candidate that a majority has refused gives up at once: it can no longer win.
        var votes = state.Candidacy!.Count(voter.Node, reply.VoteGranted);
        return Quorums.IsMajority(votes.Granted, state.Voters) ? BecomeLeader(state, turn)
            : Quorums.IsMajority(votes.Refused, state.Voters) ? BecomeFollower(state, state.CurrentTerm, turn)
            : state with { Candidacy = votes };
    }

    /// <summary>
    /// Figure 2, leaders, upon election. The first AppendEntries carries a no-op (section 8): a leader can commit the
    /// entries it inherited only together with one of its own term, and clients might never send one.
    /// </summary>
    private RaftState BecomeLeader(RaftState state, Turn<RaftMessage> turn)
    {
        turn.Note($"leads term {state.CurrentTerm}");
        _electionTimeout.Stop(turn);
        turn.Start(_heartbeat);
        Modules.CheckQuorum.Start(turn);

        var last = state.Log.LastIndex;
        var followers = Progress.Track(default, state.Configuration, turn.Self.Node, nextIndex: last + 1);
        var leader = state with
        {
            Role = ServerRole.Leader,
            LeaderId = turn.Self.Node,
            Candidacy = null,
            Leadership = new Leadership(followers, FirstIndex: last + 1, DurableIndex: last),
        };
        return Modules.Learners.Resume(Propose(leader, LogCommand.NoOp.Instance, turn), null, turn);
    }

    private RaftState Beat(RaftState leader, Turn<RaftMessage> turn)
    {
        turn.Start(_heartbeat);
        return SendHeartbeats(leader, turn);
    }

    /// <summary>
    /// Heartbeats keep followers from starting elections. They refer to matchIndex, not nextIndex - 1, so that one that
    /// overtakes entries is not rejected. Conflicts are found by the AppendEntries that carries the no-op.
    /// </summary>
    internal RaftState SendHeartbeats(RaftState leader, Turn<RaftMessage> turn)
    {
        leader = leader with { Leadership = leader.Leadership! with { Round = leader.Leadership.Round + 1 } };
        foreach (var (follower, progress) in leader.Leadership.Followers)
        {
            SendAppend(leader, follower, progress.HeartbeatIndex(leader.Log), entries: default, turn);
        }

        return Modules.AfterHeartbeats(leader, turn);
    }

    /// <summary>Only the winner of a term sends entries in it, so a candidate that receives some has lost.</summary>
    internal RaftState Follow(RaftState state, NodeId leader, Turn<RaftMessage> turn)
    {
        Invariant.Require(state.Role != ServerRole.Leader, "Election Safety: one leader in a term");
        RestartTimeoutForLeader(state, turn);
        return state.LeaderId == leader && state.Role == ServerRole.Follower
            ? state
            : state with { Role = ServerRole.Follower, LeaderId = leader, Candidacy = null };
    }
}
