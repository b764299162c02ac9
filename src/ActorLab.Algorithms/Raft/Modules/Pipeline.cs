using ActorLab.Algorithms.Consensus;
using ActorLab.Core;

namespace ActorLab.Algorithms.Raft;

/// <summary>
/// Calls <see cref="RaftServer.SendEntries"/> for each follower, unless it needs a snapshot or a thrifty leader lets it wait.
/// This cannot affect safety: what is committed depends only on the replies.
/// </summary>
internal sealed class Pipeline(RaftServer server, RaftOptions options)
{
    public RaftState SendToAll(RaftState leader, Turn<RaftMessage> turn)
    {
        var followers = leader.Leadership!.Followers;
        foreach (var (node, progress) in leader.Leadership.Followers)
        {
            leader = SnapshotSender.Prepare(leader, progress);
            var after = Send(leader, node, progress, turn);
            followers = ReferenceEquals(after, progress) ? followers : followers.Set(node, after);
        }

        return leader with { Leadership = leader.Leadership! with { Followers = followers } };
    }

    /// <summary>Sends to one follower whose progress has changed, and stores that progress.</summary>
    public RaftState SendTo(RaftState leader, NodeId follower, Progress progress, Turn<RaftMessage> turn)
    {
        leader = SnapshotSender.Prepare(leader, progress);
        var followers = leader.Leadership!.Followers.Set(follower, Send(leader, follower, progress, turn));
        return SnapshotSender.Release(leader with { Leadership = leader.Leadership with { Followers = followers } });
    }

    /// <summary>Sends what a thrifty leader has held back. Entries through <see cref="Leadership.ForAll"/> go to everyone.</summary>
    public RaftState Flush(RaftState state, Turn<RaftMessage> turn) =>
        options.Thrifty && state.Leadership is { } leadership && leadership.ForAll < state.Log.LastIndex
            ? SendToAll(state with { Leadership = leadership with { ForAll = state.Log.LastIndex } }, turn)
            : state;

    private Progress Send(RaftState leader, NodeId follower, Progress progress, Turn<RaftMessage> turn)
    {
        if (progress.NextIndex <= leader.Log.SnapshotIndex)
        {
            return SnapshotSender.Send(leader, follower, progress, options.MaxChunkBytes, turn);
        }

        return options.Thrifty && CanWait(leader, follower, progress)
            ? progress
            : server.SendEntries(leader, follower, progress, turn);
    }

    /// <summary>
    /// Thrifty replication (Moraru, Andersen and Kaminsky, 2013): a follower waits for the next heartbeat if the voters
    /// ahead of it form a majority. One that stops answering soon falls behind, and another takes its place.
    /// </summary>
    private static bool CanWait(RaftState leader, NodeId follower, Progress progress)
    {
        var (leadership, voters) = (leader.Leadership!, leader.Voters);
        if (progress.NextIndex <= Math.Max(leadership.ForAll, leadership.FirstIndex)
            || leadership.Handover is not null || !voters.Contains(follower))
        {
            return false;
        }

        var ahead = voters.Contains(leader.LeaderId!.Value) ? 1 : 0;
        foreach (var (other, theirs) in leadership.Followers)
        {
            var isAhead = theirs.MatchIndex > progress.MatchIndex
                || (theirs.MatchIndex == progress.MatchIndex && other.CompareTo(follower) < 0);
            ahead += isAhead && voters.Contains(other) ? 1 : 0;
        }

        return ahead >= Quorums.Majority(voters.Count);
    }
}
