using ActorLab.Algorithms.BenOr;
using ActorLab.Core;

namespace ActorLab.Algorithms.Meetings;

/// <summary>The number of the last meeting that a role called or joined.</summary>
public sealed record MeetingDisk(long Number);

/// <param name="Disk">What survives a crash.</param>
/// <param name="Operation">That of the user who waits.</param>
/// <param name="Minutes">Of the last meeting.</param>
/// <param name="Judged">How many meetings have ended that the protocol's properties apply to.</param>
internal sealed record ConvenerState(MeetingDisk Disk, long? Operation, Minutes? Minutes, long Judged) : IOnDisk<MeetingDisk>;

/// <summary>Calls one meeting at a time, and collects the decisions for its user. It takes no part in the protocol.</summary>
/// <param name="nodes">All nodes of the lab.</param>
/// <param name="patience">How long it waits for the decisions.</param>
/// <param name="isJudged">Whether the protocol's properties apply to a meeting.</param>
internal sealed class Convener<TMessage>(Set<NodeId> nodes, Func<Decide, TimeSpan> patience, Func<Minutes, bool> isJudged)
    : IRole<ConvenerState, MeetingDisk, Letter<TMessage>>, IServes<ConvenerState, Decide, Letter<TMessage>>
    where TMessage : class
{
    public MeetingDisk EmptyDisk { get; } = new(0);

    public ConvenerState Boot(MeetingDisk disk, Turn<Letter<TMessage>> turn) => new(disk, null, null, 0);

    public ConvenerState Serve(ConvenerState state, Invoke invoke, Decide command, Turn<Letter<TMessage>> turn)
    {
        if (!command.Nodes.IsSubsetOf(nodes))
        {
            turn.Refuse(invoke.Operation, $"There are {command.Inputs.Count} inputs, but this lab has {Counted.Of(nodes.Count, "node")}.");
            return state;
        }

        if (state.Operation is not null)
        {
            turn.Refuse(invoke.Operation, "The last run has not ended yet: try again in a few seconds.");
            return state;
        }

        var meeting = new Instance(turn.Self.Node, state.Disk.Number + 1, command);
        turn.Tell(command.Nodes.Select(MeetingForm.MemberAt), new Letter<TMessage>(meeting, null, null));
        turn.Start(TimerOf(command));
        var minutes = new Minutes(new Tally(command, default), default);
        return new ConvenerState(new MeetingDisk(meeting.Number), invoke.Operation, minutes, state.Judged);
    }

    public ConvenerState Receive(ConvenerState state, Address sender, Letter<TMessage> message, Turn<Letter<TMessage>> turn)
    {
        if (state is not { Operation: not null, Minutes: { } minutes } || message.Meeting.Number != state.Disk.Number
            || message.Conclusion is not { } conclusion)
        {
            return state; // Its user has been answered.
        }

        minutes = minutes.With(sender.Node, conclusion);
        state = state with { Minutes = minutes };
        if (!minutes.IsComplete)
        {
            return state;
        }

        turn.Cancel(TimerOf(minutes.Tally.Plan));
        return Close(state, turn);
    }

    public ConvenerState Expire(ConvenerState state, Timer timer, Turn<Letter<TMessage>> turn) => Close(state, turn);

    private Timer TimerOf(Decide plan) => Timer.Fixed("patience", patience(plan));

    private ConvenerState Close(ConvenerState state, Turn<Letter<TMessage>> turn)
    {
        var (operation, minutes) = (state.Operation!.Value, state.Minutes!);
        if (minutes.Tally.Decisions.IsEmpty)
        {
            turn.Doubt(operation, "No node reported a decision in time: too many are down or cut off.");
            return state with { Operation = null };
        }

        turn.Answer(operation, minutes);
        return state with { Operation = null, Judged = state.Judged + (isJudged(minutes) ? 1 : 0) };
    }
}
