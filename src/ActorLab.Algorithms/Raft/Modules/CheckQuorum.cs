using ActorLab.Algorithms.Consensus;
using ActorLab.Core;
using static ActorLab.Algorithms.Raft.RaftMessage;

namespace ActorLab.Algorithms.Raft;

/// <summary>
/// Two rules that need each other. Followers of a live leader ignore candidates, so that a removed server cannot disrupt
/// them (thesis 4.2.3). In return, a leader that no longer hears a majority steps down (thesis 6.2): otherwise its
/// heartbeats could block every election while it commits nothing.
/// </summary>
internal sealed class CheckQuorum(RaftServer server, RaftOptions options)
{
    private readonly Timer _check = Timer.Fixed("quorum", options.ElectionTimeoutLatest);

    public bool TrustsLeader(RaftState state) => options.CheckQuorum && state.LeaderId is not null;

    public bool Ignores(RaftState state, RaftMessage message) =>
        message is RequestVote { Disruptive: false } request && request.Term > state.CurrentTerm && TrustsLeader(state);

    public void Start(Turn<RaftMessage> turn)
    {
        if (options.CheckQuorum)
        {
            turn.Start(_check);
        }
    }

    public void Stop(Turn<RaftMessage> turn) => turn.Cancel(_check);

    public RaftState Check(RaftState leader, Turn<RaftMessage> turn)
    {
        var followers = leader.Leadership!.Followers;
        var active = leader.Voters.Contains(turn.Self.Node) ? 1 : 0;
        foreach (var (node, progress) in leader.Leadership.Followers)
        {
            if (progress.Active)
            {
                active += leader.Voters.Contains(node) ? 1 : 0;
                followers = followers.Set(node, progress with { Active = false });
            }
        }

        if (active < Quorums.Majority(leader.Voters.Count))
        {
            turn.Note($"hears {active} of {leader.Voters.Count} servers, itself included");
            return server.BecomeFollower(leader, leader.CurrentTerm, turn);
        }

        Start(turn);
        return leader with { Leadership = leader.Leadership with { Followers = followers } };
    }
}
