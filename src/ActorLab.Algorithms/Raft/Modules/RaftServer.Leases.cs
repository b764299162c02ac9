using ActorLab.Core;

namespace ActorLab.Algorithms.Raft;

/// <content>The choice between the lease of <see cref="ElectionTimeout"/> and the single timer of Figure 2.</content>
public partial class RaftServer
{
    /// <summary>
    /// The scenario sets this before the first turn. It is not among the <see cref="RaftOptions"/>, because a link may hold a reader's
    /// older copy of that file.
    /// </summary>
    internal bool HasLeases { get; set; } = true;

    private void RestartTimeoutForLeader(RaftState state, Turn<RaftMessage> turn)
    {
        if (HasLeases)
        {
            _electionTimeout.HearLeader(state, turn);
        }
        else
        {
            _electionTimeout.Start(turn);
        }
    }
}
