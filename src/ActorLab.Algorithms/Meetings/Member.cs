using ActorLab.Algorithms.BenOr;
using ActorLab.Algorithms.Consensus;
using ActorLab.Core;

namespace ActorLab.Algorithms.Meetings;

/// <param name="Disk">After a crash it stays out of the meeting that it had joined, having forgotten what it said.</param>
/// <param name="Meeting">The one that it takes part in.</param>
/// <param name="Process">The protocol's state in that meeting.</param>
public sealed record MemberState<TState>(MeetingDisk Disk, Instance? Meeting, TState? Process) : IOnDisk<MeetingDisk>
    where TState : class;

/// <summary>Runs a fresh process of a protocol for each meeting. The process must start all its timers anew when it boots.</summary>
/// <param name="cast">Makes the process that a node runs.</param>
/// <param name="conclude">Given the states before and after a turn, returns the decision that the turn made, if any.</param>
public sealed class Member<TState, TMessage>(
    Func<Decide, NodeId, IRole<TState, ConsensusDisk, TMessage>> cast, Func<TState, TState, Conclusion?> conclude)
    : IRole<MemberState<TState>, MeetingDisk, Letter<TMessage>>
    where TState : class, IOnDisk<ConsensusDisk>
    where TMessage : class
{
    public MeetingDisk EmptyDisk { get; } = new(0);

    public MemberState<TState> Boot(MeetingDisk disk, Turn<Letter<TMessage>> turn) => new(disk, null, null);

    public MemberState<TState> Receive(MemberState<TState> state, Address sender, Letter<TMessage> message, Turn<Letter<TMessage>> turn)
    {
        if (message.Meeting.Number > state.Disk.Number)
        {
            var joined = new MemberState<TState>(new MeetingDisk(message.Meeting.Number), message.Meeting, null);
            state = Run(joined, turn, (role, inner) => role.Boot(role.EmptyDisk, inner));
        }

        if (message.Said is not { } said || message.Meeting.Number != state.Meeting?.Number)
        {
            return state; // The call, or a message of a meeting that it has left.
        }

        return Run(state, turn, (role, inner) => role.Receive(state.Process!, sender, said, inner));
    }

    public MemberState<TState> Expire(MemberState<TState> state, Timer timer, Turn<Letter<TMessage>> turn) =>
        Run(state, turn, (role, inner) => role.Expire(state.Process!, timer, inner));

    private MemberState<TState> Run(
        MemberState<TState> state, Turn<Letter<TMessage>> turn, Func<IRole<TState, ConsensusDisk, TMessage>, Turn<TMessage>, TState> step)
    {
        var meeting = state.Meeting!;
        var (after, effects) = turn.Nest<TMessage, TState>(inner => step(cast(meeting.Plan, turn.Self.Node), inner));
        foreach (var effect in effects)
        {
            if (effect is Effect.Send send)
            {
                turn.Tell(send.To, new Letter<TMessage>(meeting, (TMessage)send.Message, null));
            }
            else
            {
                turn.Pass(effect);
            }
        }

        if (state.Process is { } before && conclude(before, after) is { } conclusion)
        {
            turn.Tell(MeetingForm.ConvenerAddress, new Letter<TMessage>(meeting, null, conclusion));
        }

        return state with { Process = after };
    }
}
