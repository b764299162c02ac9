using ActorLab.Core;

namespace ActorLab.Algorithms.TrueTime;

/// <summary>A user asks for TT.now(). The reply is a <see cref="ClockInterval"/>.</summary>
public sealed record Now;

public abstract record TimeMessage
{
    /// <param name="SentAt">By the daemon's clock. It also identifies the poll.</param>
    public sealed record Poll(long SentAt) : TimeMessage;

    public sealed record Reading(long SentAt, long Earliest, long Latest) : TimeMessage;

    /// <summary>A daemon's message to itself: see <see cref="RealTimeOrder"/>.</summary>
    public sealed record ReadClock(long Operation) : TimeMessage;
}

public sealed record MasterState : IInMemory
{
    /// <summary>The time that it last told a daemon; null before the first poll, and wherever nobody looks at it.</summary>
    public ClockInterval? LastTold { get; init; }
}

/// <summary>Tells the time. Its node's clock and bound stand in for a GPS receiver or an atomic clock.</summary>
/// <param name="wrongBy">Microseconds that it is ahead without knowing it.</param>
public sealed class TimeMaster(long wrongBy = 0) : IRole<MasterState, TimeMessage>, IServes<MasterState, Now, TimeMessage>
{
    public const string RoleName = "master";

    /// <summary>Whether it keeps <see cref="MasterState.LastTold"/>, which would multiply the worlds of the checker.</summary>
    internal bool Remembers { get; init; }

    public static Address At(NodeId node) => new(node, RoleName);

    public MasterState Boot(Turn<TimeMessage> turn) => new();

    public MasterState Receive(MasterState state, Address sender, TimeMessage message, Turn<TimeMessage> turn)
    {
        if (message is not TimeMessage.Poll(var sentAt))
        {
            return state;
        }

        var time = Read(turn);
        turn.Tell(sender, new TimeMessage.Reading(sentAt, time.Earliest, time.Latest));
        return Remembers ? state with { LastTold = time } : state;
    }

    public MasterState Serve(MasterState state, Invoke invoke, Now command, Turn<TimeMessage> turn)
    {
        turn.Answer(invoke.Operation, Read(turn));
        return state;
    }

    private ClockInterval Read(Turn<TimeMessage> turn) => new(turn.Clock.Earliest + wrongBy, turn.Clock.Latest + wrongBy);
}
