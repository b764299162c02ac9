using ActorLab.Core;

namespace ActorLab.Algorithms.Raft;

/// <summary>
/// Thesis 4.2.1. A new server gets the log before it gets a vote, because a majority that depended on it could commit
/// nothing in the meantime. It catches up in rounds, each of which copies what the leader had when the round began.
/// </summary>
internal class Learners(RaftServer server, RaftOptions options)
{
    /// <summary>After this many slow rounds the user gets an answer, and the leader continues on its own.</summary>
    public const int MaxRounds = 10;

    private readonly Timer _round = Timer.Fixed("catch-up", options.ElectionTimeoutLatest);

    private Membership Membership => server.Modules.Membership;

    public RaftState Add(RaftState leader, OpenChange change, Turn<RaftMessage> turn)
    {
        var learners = leader.Configuration.Learners;
        if (learners.Contains(change.Server))
        {
            return StartRound(leader, change, turn);
        }

        turn.Start(_round);
        var first = change with { Round = 1, Target = leader.Log.LastIndex + 1 };
        return Membership.Propose(leader, new(leader.Voters, learners.Add(change.Server)), first, turn);
    }

    /// <summary>If a round took less than an election timeout, the learner can only be a little behind, and may vote.</summary>
    public RaftState PromoteIfReady(RaftState leader, NodeId node, Turn<RaftMessage> turn)
    {
        if (leader.Leadership!.Change is not { Round: > 0 } change || change.Server != node
            || leader.Leadership.Followers[node].MatchIndex < change.Target)
        {
            return leader;
        }

        if (change.Slow)
        {
            return EndSlowRound(leader, change, turn);
        }

        if (!Membership.MayChange(leader) || leader.ConfigurationIndex > leader.CommitIndex)
        {
            return leader; // the entry that made it a learner must commit first
        }

        Stop(turn);
        return Membership.Propose(
            leader, new(leader.Voters.Add(node), leader.Configuration.Learners.Remove(node)), change with { Round = 0 }, turn);
    }

    /// <summary>The first timeout marks a round as slow, and the second ends it.</summary>
    public RaftState TimeOut(RaftState state, Turn<RaftMessage> turn)
    {
        if (state.Leadership?.Change is not { Round: > 0 } change)
        {
            return state;
        }

        turn.Start(_round);
        return change.Slow ? EndSlowRound(state, change, turn) : With(state, change with { Slow = true });
    }

    /// <summary>
    /// Every learner in the log is meant to become a voter, no matter which leader added it. An idle leader gives each a
    /// round in turn, starting after <paramref name="previous"/>, so that a dead one does not block the others.
    /// </summary>
    public virtual RaftState Resume(RaftState leader, NodeId? previous, Turn<RaftMessage> turn)
    {
        var learners = leader.Configuration.Learners;
        if (learners.IsEmpty || leader.Leadership!.Change is not null)
        {
            return leader;
        }

        var next = learners.FirstOrDefault(learner => previous?.CompareTo(learner) < 0, learners[0]);
        return StartRound(leader, new OpenChange(null, 0, next), turn);
    }

    public void Stop(Turn<RaftMessage> turn) => turn.Cancel(_round);

    private RaftState StartRound(RaftState leader, OpenChange change, Turn<RaftMessage> turn)
    {
        turn.Start(_round);
        return With(leader, change with { Round = change.Round + 1, Target = leader.Log.LastIndex, Slow = false });
    }

    private RaftState EndSlowRound(RaftState leader, OpenChange change, Turn<RaftMessage> turn)
    {
        if (change.Asker is not null && change.Round < MaxRounds)
        {
            return StartRound(leader, change, turn);
        }

        Stop(turn);
        if (change.Asker is not null)
        {
            var says = $"{change.Server} did not catch up in {MaxRounds} rounds. It remains a learner and becomes a voter"
                + " once it has caught up; to cancel that, remove it.";
            leader = Admin.Answer(leader, change.Asker, change.Operation, ChangeOutcome.Unknown, says, turn);
        }

        return Resume(With(leader, null), change.Server, turn);
    }

    private static RaftState With(RaftState leader, OpenChange? change) =>
        leader with { Leadership = leader.Leadership! with { Change = change } };
}
