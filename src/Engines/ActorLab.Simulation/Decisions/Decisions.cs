using ActorLab.Core;

namespace ActorLab.Simulation;

/// <summary>
/// Every random decision of a run, as data. Replaying them reproduces the run. Anything not listed has a default: a message between nodes
/// is lost (unless it is sent in the quiet period or <see cref="OthersArrive"/> is set), and a draw is derived from the seed, its name and
/// its number.
/// </summary>
public sealed record Decisions
{
    /// <summary>The users' operations, in the order they were submitted.</summary>
    public Seq<DecidedOperation> Operations { get; init; }

    /// <summary>The clocks that are off from the start. All other clocks are correct.</summary>
    public Seq<DecidedClock> Clocks { get; init; }

    /// <summary>The faults, in the order they occurred, without the recovery at the start of the quiet period.</summary>
    public Seq<ScriptedFault> Faults { get; init; }

    /// <summary>The messages that were sent and not lost in the network, in the order they were sent.</summary>
    public Seq<DecidedMessage> Messages { get; init; }

    /// <summary>
    /// Whether a message that is not in <see cref="Messages"/> arrives after a normal delay instead of being lost. It is set if neither the
    /// scenario nor the run's faults lose messages, so that a shrunk run cannot lose any either.
    /// </summary>
    public bool OthersArrive { get; init; }

    /// <summary>The values drawn for timer delays, sync times and roles' random choices.</summary>
    public Seq<DecidedDraws> Draws { get; init; }

    public override string ToString() => ScheduleSize.Words(
        Operations.Count, Faults.Count + Clocks.Count, Messages.Count(message => !message.IsLocal),
        Messages.Count(message => message is { IsLocal: false, Again: not null }), othersAreLost: !OthersArrive);
}

/// <summary>A clock that is off from the start.</summary>
/// <param name="Node">The clock's node.</param>
/// <param name="Offset">The clock's offset, in microseconds.</param>
public sealed record DecidedClock(NodeId Node, long Offset);

/// <summary>A user's operation in a recorded run.</summary>
/// <param name="At">The virtual time at which it was submitted.</param>
/// <param name="Target">The role that received it.</param>
/// <param name="Message">The message, serialized by the role's codec.</param>
/// <param name="Text">The message as text, for display.</param>
public sealed record DecidedOperation(TimeSpan At, Address Target, byte[] Message, string Text);

/// <summary>A message that arrives in a recorded run.</summary>
/// <param name="From">The sender.</param>
/// <param name="To">The receiver.</param>
/// <param name="Number">Its position among the messages from this sender to this receiver, counting from 1.</param>
/// <param name="Delay">Microseconds from sending to arrival.</param>
/// <param name="Again">Microseconds from sending to the arrival of a duplicate; null if it arrives only once.</param>
/// <param name="Overtakes">Whether it may overtake earlier messages.</param>
public sealed record DecidedMessage(Address From, Address To, long Number, long Delay, long? Again = null, bool Overtakes = false)
{
    /// <summary>Between roles of one node: never lost.</summary>
    internal bool IsLocal => From.Node == To.Node;
}

/// <summary>The values drawn from one named source of randomness.</summary>
/// <param name="Of">The source's name, such as <c>timer n1/server election</c>.</param>
/// <param name="Values">The values, in the order they were drawn.</param>
public sealed record DecidedDraws(string Of, Seq<long> Values);
