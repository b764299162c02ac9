using ActorLab.Core;

namespace ActorLab.Algorithms.TrueTime;

/// <param name="Masters">Fewer than half of them may be wrong.</param>
/// <param name="PollEvery">The pause after a poll that succeeded.</param>
/// <param name="Drift">Parts per million that the daemon's clock gains on its host's, for hosts whose clocks are exact.</param>
public sealed record DaemonOptions(Set<NodeId> Masters, TimeSpan PollEvery, int Drift = 0);

/// <summary>Polls the masters and implements TT.now() (Spanner, section 3). It trusts the rate of its local clock, but not what that clock shows.</summary>
public class TimeDaemon(DaemonOptions options) : IRole<DaemonState, TimeMessage>, IServes<DaemonState, Now, TimeMessage>
{
    public const string RoleName = "daemon";

    /// <summary>One timer serves as both the deadline of a poll and the pause after it.</summary>
    private static readonly Timer Deadline = Timer.Fixed("poll", TimeSpan.FromSeconds(1));

    public static Address At(NodeId node) => new(node, RoleName);

    public DaemonState Boot(Turn<TimeMessage> turn) => Poll(new DaemonState(null, [], null, 0), turn);

    public DaemonState Serve(DaemonState state, Invoke invoke, Now command, Turn<TimeMessage> turn)
    {
        turn.Tell(turn.Self, new TimeMessage.ReadClock(invoke.Operation));
        return state;
    }

    public DaemonState Receive(DaemonState state, Address sender, TimeMessage message, Turn<TimeMessage> turn)
    {
        switch (message)
        {
            case TimeMessage.Reading reading when state.Poll is { } poll && poll.SentAt == reading.SentAt && Local(turn) >= poll.SentAt:
                poll = poll with { Votes = poll.Votes.Set(sender.Node, VoteOf(reading, Local(turn) - poll.SentAt)) };
                state = state with { Poll = poll };
                return poll.Votes.Count == options.Masters.Count ? Conclude(state, turn) ?? state : state;
            case TimeMessage.ReadClock(var operation) when state.Fix is { } fix:
                turn.Answer(operation, Extrapolate(fix, Local(turn)));
                return state;
            case TimeMessage.ReadClock(var operation):
                turn.Refuse(operation, $"{turn.Self.Node} does not know the time yet: too few masters have answered and agreed.");
                return state;
            default:
                return state; // an answer to an earlier poll, whose round trip is unknown
        }
    }

    public DaemonState Expire(DaemonState state, Timer timer, Turn<TimeMessage> turn) => Conclude(state, turn) ?? Poll(state, turn);

    /// <summary>The master read its clock at some point of the round trip, so the poll may have left that much earlier.</summary>
    protected virtual ClockInterval VoteOf(TimeMessage.Reading reading, long roundTrip) =>
        new(reading.Earliest - roundTrip - TimeFix.DriftIn(roundTrip), reading.Latest);

    protected virtual ClockInterval? Agree(Seq<ClockInterval> votes) => Marzullo.Agree(votes, (options.Masters.Count - 1) / 2);

    protected virtual ClockInterval Extrapolate(TimeFix fix, long local) => fix.IntervalAt(local);

    private long Local(Turn<TimeMessage> turn) => turn.Clock.Midpoint() + (long)((Int128)turn.Clock.Midpoint() * options.Drift / 1_000_000);

    private DaemonState Poll(DaemonState state, Turn<TimeMessage> turn)
    {
        turn.Tell(options.Masters.Select(TimeMaster.At), new TimeMessage.Poll(Local(turn)));
        turn.Start(Deadline);
        return state with { Poll = new OpenPoll(Local(turn), default), Polls = state.Polls + 1 };
    }

    /// <summary>Null if no poll is open or its votes decide nothing. The old fix then stays, and keeps widening.</summary>
    private DaemonState? Conclude(DaemonState state, Turn<TimeMessage> turn)
    {
        if (state.Poll is not { } poll || Agree([.. poll.Votes.Values]) is not { } time)
        {
            return null;
        }

        var outvoted = poll.Votes.Where(vote => vote.Value.IsAfter(time.Latest) || vote.Value.IsBefore(time.Earliest)).Select(vote => vote.Key).ToSet();
        if (outvoted != state.Outvoted)
        {
            turn.Note(outvoted.IsEmpty ? "no master is outvoted any more" : $"outvotes the master on {string.Join(", ", outvoted)}");
        }

        turn.Start(Timer.Fixed(Deadline.Name, options.PollEvery));
        return state with { Fix = new TimeFix(poll.SentAt, time), Outvoted = outvoted, Poll = null };
    }
}
