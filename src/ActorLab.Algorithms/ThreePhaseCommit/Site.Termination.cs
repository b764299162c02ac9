using ActorLab.Algorithms.AtomicCommit;
using ActorLab.Core;
using static ActorLab.Algorithms.ThreePhase.SiteMessage;

namespace ActorLab.Algorithms.ThreePhase;

/// <content>Termination and recovery. Both assume that a silent site has crashed, which a partition makes false.</content>
public partial class Site
{
    /// <summary>The others may have decided either way while this site was down, so its own state no longer counts: it can only ask.</summary>
    public virtual SiteState Boot(SiteDisk disk, Turn<SiteMessage> turn) => disk.Open.Keys.Aggregate(
        new SiteState(disk, default, disk.Open.Keys.ToSet(), default), (state, id) => Await(state, id, new Round(Awaiting.Orders), turn));

    public SiteState Expire(SiteState state, Timer timer, Turn<SiteMessage> turn)
    {
        var (id, round) = state.Rounds.Single(open => TimeoutOf(open.Key).Name == timer.Name);
        var isOperational = !state.Recovered.Contains(id);
        switch (round.For)
        {
            case Awaiting.Votes:
                return WithoutVotes(state, id, turn);
            case Awaiting.Acks:
                return Conclude(state, id, turn);
            case Awaiting.Answers when isOperational && IsBackup(id, round.Operational, turn.Self.Node):
                return TakeOver(state, id, round.Operational, turn);
            case Awaiting.Answers when !isOperational && AllHaveCrashed(round):
                return Announce(state, id, Decision.Abort, turn);
            default:
                var others = OthersIn(state, id, turn);
                turn.Tell(others.Select(At), new Poll(id));
                return Await(state, id, new Round(Awaiting.Answers, others), turn);
        }
    }

    protected virtual SiteState WithoutVotes(SiteState state, TransactionId id, Turn<SiteMessage> turn) =>
        Announce(state, id, Decision.Abort, turn, $"{string.Join(", ", state.Rounds[id].Missing)} did not vote in time");

    /// <summary>The election: without the coordinator, the lowest operational site is the backup.</summary>
    protected virtual bool IsBackup(TransactionId id, Set<NodeId> operational, NodeId self) =>
        !operational.Contains(id.Coordinator) && operational.CountBefore(self) == 0;

    /// <summary>The backup may crash too, so it first brings the others to its state and only then decides.</summary>
    protected virtual SiteState TakeOver(SiteState state, TransactionId id, Set<NodeId> operational, Turn<SiteMessage> turn)
    {
        turn.Note($"takes over in state {state.Disk.StateOf(id)}");
        return Align(state, id, operational, turn);
    }

    /// <summary>Every site is back without a decision. Decisions are logged before they are sent, so there never was one.</summary>
    protected virtual bool AllHaveCrashed(Round poll) => poll.Missing.IsEmpty && poll.Operational.IsEmpty;

    /// <summary>A site that has not voted aborts, and will vote No if the request still arrives.</summary>
    private static SiteState AnswerPoll(SiteState state, TransactionId id, Address sender, Turn<SiteMessage> turn)
    {
        SiteMessage answer = state.Disk.StateOf(id) switch
        {
            'w' or 'p' => new Undecided(id, IsOperational: !state.Recovered.Contains(id)),
            'c' => new Decide(id, Decision.Commit),
            _ => new Decide(id, Decision.Abort),
        };
        turn.Tell(sender, answer);
        return state with { Disk = state.Disk.See(id) };
    }
}
