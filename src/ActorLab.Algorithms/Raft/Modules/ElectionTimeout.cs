using ActorLab.Core;

namespace ActorLab.Algorithms.Raft;

/// <summary>
/// The randomized election timeout of section 5.2. After a message from the leader it runs in two parts: a lease of the
/// minimum length, then the random rest. That tells a server without a clock whether it has heard a leader lately.
/// </summary>
internal sealed class ElectionTimeout(RaftOptions options)
{
    private readonly Timer _whole = Timer.Between("election", options.ElectionTimeoutEarliest, options.ElectionTimeoutLatest);
    private readonly Timer _lease = Timer.Fixed("lease", options.ElectionTimeoutEarliest);
    private readonly Timer _rest = Timer.Between(
        "election", TimeSpan.Zero, options.ElectionTimeoutLatest - options.ElectionTimeoutEarliest);

    public void Start(Turn<RaftMessage> turn) => turn.Start(_whole);

    public void Stop(Turn<RaftMessage> turn) => turn.Cancel(_whole);

    public void HearLeader(RaftState state, Turn<RaftMessage> turn)
    {
        if (state.LeaderId is null)
        {
            Stop(turn);
        }

        turn.Start(_lease);
    }

    public RaftState EndLease(RaftState state, Turn<RaftMessage> turn)
    {
        turn.Start(_rest);
        return state with { LeaderId = null };
    }

    public void ForgetLeader(Turn<RaftMessage> turn)
    {
        turn.Cancel(_lease);
        Start(turn);
    }
}
