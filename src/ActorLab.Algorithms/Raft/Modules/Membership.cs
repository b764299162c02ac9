using ActorLab.Algorithms.Consensus;
using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;

namespace ActorLab.Algorithms.Raft;

/// <summary>The membership change that a leader is working on.</summary>
/// <param name="Asker">The server that took the request; null when nobody is waiting for an answer.</param>
/// <param name="Operation">The request's number on that server.</param>
/// <param name="Server">The server that joins or leaves.</param>
/// <param name="Index">The entry that must commit; 0 while a learner catches up.</param>
/// <param name="Round">The catch-up round, from 1; 0 when no learner is catching up.</param>
/// <param name="Target">The leader's last index when that round began.</param>
/// <param name="Slow">The round has already lasted an election timeout.</param>
public sealed record OpenChange(
    Address? Asker, long Operation, NodeId Server, long Index = 0, int Round = 0, long Target = 0, bool Slow = false);

/// <summary>
/// Membership changes, one server at a time (thesis chapter 4, in place of the joint consensus of section 6). If two
/// configurations differ by one server, each majority of one overlaps each majority of the other. So the servers need not
/// all switch at the same moment.
/// </summary>
internal class Membership(RaftServer server, RaftOptions options)
{
    /// <summary>
    /// A leader must first commit an entry of its own term. Otherwise its change could compete with an uncommitted one from
    /// an earlier leader, and the two differ by two servers (Ongaro, "bug in single-server membership changes", 2015).
    /// </summary>
    public virtual bool MayChange(RaftState leader) => leader.CommitIndex >= leader.Leadership!.FirstIndex;

    public RaftState Add(RaftState leader, OpenChange change, Turn<RaftMessage> turn) =>
        WhyNotYet(leader) is { } reason
            ? Admin.Answer(leader, change.Asker, change.Operation, ChangeOutcome.Failed, reason, turn)
            : server.Modules.Learners.Add(leader, change, turn);

    public RaftState Remove(RaftState leader, OpenChange change, Turn<RaftMessage> turn) =>
        (WhyNotYet(leader) ?? MissingVoters(leader, change.Server)) is { } reason
            ? Admin.Answer(leader, change.Asker, change.Operation, ChangeOutcome.Failed, reason, turn)
            : Propose(leader, new(leader.Voters.Remove(change.Server), leader.Configuration.Learners.Remove(change.Server)), change, turn);

    /// <summary>Appends a configuration. A removed server remains a follower until it commits, so that it hears of it.</summary>
    public RaftState Propose(RaftState leader, LogCommand.Configure next, OpenChange change, Turn<RaftMessage> turn)
    {
        var index = leader.Log.LastIndex + 1;
        var learners = next.Learners.IsEmpty ? "" : $"; learners: {string.Join(", ", next.Learners)}";
        turn.Note($"members: {string.Join(", ", next.Voters)}{learners}");
        var leadership = leader.Leadership! with
        {
            Followers = Progress.Track(leader.Leadership.Followers, next, turn.Self.Node, index),
            Change = change.Round == 0 ? change with { Index = index } : change,
        };
        return server.Propose(leader with { Configuration = next, ConfigurationIndex = index, Leadership = leadership }, next, turn);
    }

    /// <summary>Once the configuration commits, removed followers are dropped and a removed leader steps down (thesis 4.2.2).</summary>
    public RaftState FinishIfCommitted(RaftState leader, long firstCommitted, Turn<RaftMessage> turn)
    {
        if (leader.ConfigurationIndex < firstCommitted || leader.ConfigurationIndex > leader.CommitIndex)
        {
            return leader;
        }

        var leadership = leader.Leadership!;
        foreach (var (node, progress) in leadership.Followers)
        {
            if (!Configurations.Includes(leader, node))
            {
                RaftServer.SendAppend(leader, node, progress.HeartbeatIndex(leader.Log), default, turn); // tells it of the commit
                leadership = leadership with { Followers = leadership.Followers.Remove(node) };
            }
        }

        if (leadership.Change is { Round: 0 } change && change.Index <= leader.CommitIndex)
        {
            leadership = leadership with { Change = null };
            var says = $"The members are {string.Join(", ", leader.Voters)}.";
            leader = Admin.Answer(leader, change.Asker, change.Operation, ChangeOutcome.Done, says, turn);
        }

        leader = leader with { Leadership = leadership };
        if (leader.Voters.Contains(turn.Self.Node))
        {
            return server.Modules.Learners.Resume(leader, null, turn);
        }

        turn.Tell(RaftServer.ServerOn(LeadershipTransfer.Successor(leader)), new RaftMessage.TimeoutNow(leader.CurrentTerm));
        return server.BecomeFollower(leader, leader.CurrentTerm, turn);
    }

    /// <summary>The leader is stepping down, and cannot know whether its change will survive.</summary>
    public RaftState Abandon(RaftState leader, Turn<RaftMessage> turn)
    {
        if (leader.Leadership!.Change is not { } change)
        {
            return leader;
        }

        var node = turn.Self.Node;
        var says = change.Round > 0
            ? $"{node} is no longer the leader, and it is unknown whether the next one knows of the learner {change.Server}. If so, it will"
                + " finish adding it: check raft status, or try again."
            : $"{node} is no longer the leader, and it is unknown whether the change for {change.Server} will survive.";
        leader = Admin.Answer(leader, change.Asker, change.Operation, ChangeOutcome.Unknown, says, turn);
        server.Modules.Learners.Stop(turn);
        return leader;
    }

    private string? WhyNotYet(RaftState leader) =>
        !MayChange(leader) ? "The leader has committed nothing in its term yet: try again in a moment."
        : leader.ConfigurationIndex > leader.CommitIndex || leader.Leadership!.Change is { Asker: not null }
            ? $"{InProgress(leader)}, and only one membership change can run at a time: try again when that is done."
        : null;

    private static string InProgress(RaftState leader) => leader.Leadership!.Change switch
    {
        { Round: > 0 } change => $"{change.Server} is being added and has not caught up yet",
        { } change => $"{change.Server} is being {(leader.Voters.Contains(change.Server) ? "added" : "removed")}",
        null => "Another change is in progress", // only if the leader did not wait for its no-op
    };

    /// <summary>
    /// A removal that leaves no live majority could be neither committed nor undone. Without CheckQuorum the leader does not
    /// know who is silent.
    /// </summary>
    private string? MissingVoters(RaftState leader, NodeId removed)
    {
        if (!options.CheckQuorum || !leader.Voters.Contains(removed))
        {
            return null;
        }

        var (rest, leadership) = (leader.Voters.Remove(removed), leader.Leadership!);
        var silent = rest.Where(node => node != leader.LeaderId && !leadership.Followers[node].IsResponsive(leadership.Round)).ToSet();
        var (verb, them) = silent.Count == 1 ? ("does", "it") : ("do", "them");
        return Quorums.IsMajority(rest.Except(silent), rest)
            ? null
            : $"Without {removed} a majority of {string.Join(", ", rest)} would have to agree, and {string.Join(", ", silent)} {verb} not"
                + $" answer: start {them}, or remove {them} first.";
    }
}
