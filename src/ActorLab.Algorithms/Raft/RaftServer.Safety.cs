using ActorLab.Core;

namespace ActorLab.Algorithms.Raft;

/// <content>
/// Section 5.4, safety. A leader overwrites other logs with its own, so it must already hold every committed entry:
/// Leader Completeness. It takes two rules, one for voting and one for committing, and neither is enough alone.
/// </content>
public partial class RaftServer
{
    /// <summary>
    /// Section 5.4.1, the election restriction. A committed entry is on a majority and a winner needs a majority, so at least
    /// one of its voters has the entry. That voter refuses any log that is behind its own. The last term counts before the
    /// length, because a leader that was cut off can pile up any number of entries that were never committed.
    /// </summary>
    protected internal virtual bool IsUpToDate(RaftState voter, long lastLogIndex, long lastLogTerm) =>
        lastLogTerm > voter.Log.LastTerm
        || (lastLogTerm == voter.Log.LastTerm && lastLogIndex >= voter.Log.LastIndex);

    /// <summary>
    /// Section 5.4.2. An entry from an earlier term is not safe even on a majority: a server whose log ends in a later
    /// term may pass the test above and overwrite it (Figure 8). An entry of the current term on a majority outranks every such
    /// log. Committing it also commits everything before it, by Log Matching.
    /// </summary>
    protected virtual bool MayCommitByCounting(RaftState leader, long index) =>
        leader.Log.TermAt(index) == leader.CurrentTerm;

    /// <summary>
    /// Figure 2, leaders: "If there exists an N such that N > commitIndex, a majority of matchIndex[i] ≥ N, and
    /// log[N].term == currentTerm: set commitIndex = N."
    /// </summary>
    private RaftState AdvanceCommit(RaftState leader, Turn<RaftMessage> turn)
    {
        var n = Progress.OfMajority(leader, own: leader.Leadership!.DurableIndex, follower => follower.MatchIndex);
        Invariant.Require(n <= leader.Log.LastIndex, "No follower matches more entries than the leader has");
        return n > leader.CommitIndex && MayCommitByCounting(leader, n) ? CommitThrough(leader, n, turn) : leader;
    }

    /// <summary>
    /// Section 5.4.3. Every later leader has these entries, so no server will ever apply anything else at their indexes:
    /// State Machine Safety.
    /// </summary>
    private RaftState CommitThrough(RaftState state, long index, Turn<RaftMessage> turn)
    {
        if (index <= state.CommitIndex)
        {
            return state;
        }

        Invariant.Require(index <= state.Log.LastIndex, "What is committed is in the log");
        return Modules.AfterCommit(state, Apply(Modules.BeforeCommit(state), index, turn), turn);
    }
}
