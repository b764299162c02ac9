using ActorLab.Core;
using static ActorLab.Algorithms.Raft.RaftMessage;

namespace ActorLab.Algorithms.Raft;

/// <summary>A leadership transfer in progress.</summary>
/// <param name="To">The intended leader.</param>
/// <param name="Asker">The server that took the request.</param>
/// <param name="Operation">The request's number on that server.</param>
public sealed record Handover(NodeId To, Address Asker, long Operation);

/// <summary>
/// Thesis 3.10. The leader stops taking commands, brings its successor up to date, and tells it to time out early. What
/// follows is an ordinary election, so safety needs no new argument.
/// </summary>
internal sealed class LeadershipTransfer(RaftServer server, RaftOptions options)
{
    private readonly Timer _deadline = Timer.Fixed("handover", options.ElectionTimeoutLatest);
    private readonly ElectionTimeout _electionTimeout = new(options);

    public static string? WhyBusy(RaftState leader) => leader.Leadership!.Handover is { } handover
        ? $"The leader makes way for {handover.To}, and takes no more till then."
        : null;

    /// <summary>The voter with the longest log. On a tie, the one heard last: the other may have just crashed.</summary>
    public static NodeId Successor(RaftState leader) => leader.Voters.Remove(leader.LeaderId!.Value).MaxBy(node =>
        (leader.Leadership!.Followers[node].MatchIndex, leader.Leadership.Followers[node].Round));

    public RaftState Start(RaftState leader, Handover handover, Turn<RaftMessage> turn)
    {
        if (handover.To == turn.Self.Node)
        {
            return Answer(leader, handover, ChangeOutcome.Done, $"{handover.To} leads term {leader.CurrentTerm} already.", turn);
        }

        if (leader.Leadership!.Handover is { } other)
        {
            return Answer(leader, handover, ChangeOutcome.Failed, $"{turn.Self.Node} is already handing over to {other.To}.", turn);
        }

        turn.Start(_deadline);
        turn.Note($"makes way for {handover.To}");
        leader = server.Modules.Batching.Flush(leader with { Leadership = leader.Leadership with { Handover = handover } }, turn);
        return SignalIfReady(server.Modules.Pipeline.SendToAll(leader, turn), handover.To, turn);
    }

    /// <summary>The successor needs the whole log first, or the election restriction could make it lose.</summary>
    public static RaftState SignalIfReady(RaftState leader, NodeId node, Turn<RaftMessage> turn)
    {
        if (leader.Leadership!.Handover?.To == node && leader.Leadership.Followers[node].MatchIndex == leader.Log.LastIndex)
        {
            turn.Tell(RaftServer.ServerOn(node), new TimeoutNow(leader.CurrentTerm));
        }

        return leader;
    }

    /// <summary>The successor may be down, so after an election timeout the leader takes commands again.</summary>
    public static RaftState Abort(RaftState state, Turn<RaftMessage> turn) => state.Leadership?.Handover is { } handover
        ? Answer(
            state with { Leadership = state.Leadership with { Handover = null } }, handover, ChangeOutcome.Failed,
            $"{handover.To} did not take over in time: {turn.Self.Node} remains the leader.", turn)
        : state;

    /// <summary>The leader is stepping down. A new term means that an election has begun, not that the successor won it.</summary>
    public RaftState Finish(RaftState leader, long term, Turn<RaftMessage> turn)
    {
        if (leader.Leadership!.Handover is not { } handover)
        {
            return leader;
        }

        var node = turn.Self.Node;
        leader = term > leader.CurrentTerm
            ? Answer(leader, handover, ChangeOutcome.Done, $"{node} stepped down for {handover.To}, and term {term} began.", turn)
            : Answer(leader, handover, ChangeOutcome.Failed, $"{node} stepped down before {handover.To} could take over.", turn);
        turn.Cancel(_deadline);
        return leader;
    }

    public RaftState TakeOver(RaftState state, TimeoutNow request, Turn<RaftMessage> turn) =>
        request.Term < state.CurrentTerm || state.Role is ServerRole.Leader or ServerRole.Candidate
        || !Configurations.MayStand(state, turn.Self.Node)
            ? state // from an old leader, or a duplicate
            : Stand(state, "takes over from its leader", turn);

    /// <summary>A user forces an election without asking the leader.</summary>
    public RaftState ElectNow(RaftState state, Turn<RaftMessage> turn)
    {
        if (state.Role != ServerRole.Leader && Configurations.MayStand(state, turn.Self.Node))
        {
            return Stand(state, "was told to stand for election", turn);
        }

        turn.Note(state.Role == ServerRole.Leader ? $"leads term {state.CurrentTerm} already" : "is not a member, so it starts no election");
        return state;
    }

    private RaftState Stand(RaftState state, string why, Turn<RaftMessage> turn)
    {
        turn.Note(why);
        _electionTimeout.ForgetLeader(turn);
        return RaftServer.BecomeCandidate(state, disruptive: true, turn);
    }

    private static RaftState Answer(RaftState state, Handover handover, ChangeOutcome outcome, string says, Turn<RaftMessage> turn) =>
        Admin.Answer(state, handover.Asker, handover.Operation, outcome, says, turn);
}
