using ActorLab.Algorithms.Consensus;
using ActorLab.Core;
using static ActorLab.Algorithms.Raft.RaftMessage;

namespace ActorLab.Algorithms.Raft;

/// <summary>
/// Thesis 9.6. A server that is cut off would raise its term at every timeout and depose a healthy leader on its return.
/// So it first asks whether it could win. The question changes nobody's term or vote.
/// </summary>
internal sealed class PreVote(RaftServer server)
{
    public RaftState Ask(RaftState state, Turn<RaftMessage> turn)
    {
        RaftServer.TellOtherVoters(
            state, new RequestPreVote(state.CurrentTerm + 1, state.Log.LastIndex, state.Log.LastTerm), turn);
        return Tally(state with { Role = ServerRole.PreCandidate, LeaderId = null }, new Candidacy([turn.Self.Node], []), turn);
    }

    public RaftState Answer(RaftState state, Address sender, RequestPreVote request, Turn<RaftMessage> turn)
    {
        var granted = !server.Modules.CheckQuorum.TrustsLeader(state) && request.NextTerm > state.CurrentTerm
            && server.IsUpToDate(state, request.LastLogIndex, request.LastLogTerm);
        turn.Tell(sender, new RequestPreVoteReply(state.CurrentTerm, request.NextTerm, granted));
        return state;
    }

    public RaftState Count(RaftState state, Address voter, RequestPreVoteReply reply, Turn<RaftMessage> turn) =>
        state.Role == ServerRole.PreCandidate && reply.NextTerm == state.CurrentTerm + 1
            ? Tally(state, state.Candidacy!.Count(voter.Node, reply.VoteGranted), turn)
            : state; // the reply to an earlier question

    private RaftState Tally(RaftState state, Candidacy votes, Turn<RaftMessage> turn) =>
        Quorums.IsMajority(votes.Granted, state.Voters) ? RaftServer.BecomeCandidate(state, disruptive: false, turn)
        : Quorums.IsMajority(votes.Refused, state.Voters) ? server.BecomeFollower(state, state.CurrentTerm, turn)
        : state with { Candidacy = votes };
}
