using ActorLab.Core;

namespace ActorLab.Algorithms.Hybrid;

/// <summary>A user asks for an event: a send to a node, or a local one if <paramref name="To"/> is null.</summary>
public sealed record HybridCommand(NodeId? To);

public abstract record HybridMessage
{
    public sealed record Stamped(HybridClock Sent) : HybridMessage;

    /// <summary>A receipt for the user. It is not an event, and moves no clock.</summary>
    public sealed record Accepted(HybridClock Sent, HybridClock Received) : HybridMessage;

    /// <inheritdoc cref="Accepted"/>
    public sealed record Refused(HybridClock Sent, long Ahead) : HybridMessage;
}

/// <param name="Clock">The timestamp of the last event. It is on disk because the physical clock may be behind it after a restart.</param>
/// <param name="Physical">What the physical clock showed at that event.</param>
public sealed record HybridDisk(HybridClock Clock, long Physical);

/// <param name="Disk">The clock.</param>
/// <param name="Open">Operations that wait for a receipt, by the timestamp of their send.</param>
/// <param name="Refusals">Messages refused since the boot.</param>
public sealed record HybridState(HybridDisk Disk, Map<HybridClock, long> Open, long Refusals) : IOnDisk<HybridDisk>;

/// <summary>Stamps events with a <see cref="HybridClock"/>.</summary>
/// <param name="maxOffset">Microseconds that a message's timestamp may be ahead of the receiver's physical clock.</param>
public class HybridProcess(long maxOffset) : IRole<HybridState, HybridDisk, HybridMessage>, IServes<HybridState, HybridCommand, HybridMessage>
{
    public const string RoleName = "process";

    public HybridDisk EmptyDisk { get; } = new(default, 0);

    public static Address At(NodeId node) => new(node, RoleName);

    public virtual HybridState Boot(HybridDisk disk, Turn<HybridMessage> turn) => new(disk, default, 0);

    public HybridState Serve(HybridState state, Invoke invoke, HybridCommand command, Turn<HybridMessage> turn)
    {
        var physical = turn.Clock.Midpoint();
        var stamp = Tick(state.Disk.Clock, physical);
        state = state with { Disk = new HybridDisk(stamp, physical) };
        if (command.To is not { } peer)
        {
            turn.Answer(invoke.Operation, $"{stamp}");
            return state;
        }

        turn.Tell(At(peer), new HybridMessage.Stamped(stamp));
        turn.Start(ReceiptOf(invoke.Operation));
        return state with { Open = state.Open.Set(stamp, invoke.Operation) };
    }

    public HybridState Receive(HybridState state, Address sender, HybridMessage message, Turn<HybridMessage> turn)
    {
        switch (message)
        {
            case HybridMessage.Stamped(var sent) when IsTooFarAhead(sent, turn.Clock.Midpoint()):
                turn.Note($"refuses a timestamp of {sender.Node} that is too far ahead");
                turn.Tell(sender, new HybridMessage.Refused(sent, sent.Wall - turn.Clock.Midpoint()));
                return state with { Refusals = state.Refusals + 1 };
            case HybridMessage.Stamped(var sent):
                var stamp = Merge(state.Disk.Clock, sent, turn.Clock.Midpoint());
                turn.Tell(sender, new HybridMessage.Accepted(sent, stamp));
                return state with { Disk = new HybridDisk(stamp, turn.Clock.Midpoint()) };
            case HybridMessage.Accepted(var sent, var received) when state.Open.TryGetValue(sent, out var operation):
                turn.Answer(operation, $"sent at {sent}, received by {sender.Node} at {received}");
                return Close(state, sent, turn);
            case HybridMessage.Refused(var sent, var ahead) when state.Open.TryGetValue(sent, out var operation):
                turn.Refuse(operation, $"{sender.Node} refused a timestamp {ClockText.Offset(ahead)} of its clock: the limit is {ClockText.Span(maxOffset)}.");
                return Close(state, sent, turn);
            default:
                return state; // a receipt that came late or twice
        }
    }

    public HybridState Expire(HybridState state, Timer timer, Turn<HybridMessage> turn)
    {
        foreach (var (sent, operation) in state.Open.Where(open => ReceiptOf(open.Value).Name == timer.Name))
        {
            turn.Doubt(operation, "The receiver did not answer.");
            state = Close(state, sent, turn);
        }

        return state;
    }

    protected virtual HybridClock Tick(HybridClock clock, long physical) => clock.Tick(physical);

    protected virtual HybridClock Merge(HybridClock clock, HybridClock sent, long physical) => clock.Receive(sent, physical);

    protected virtual bool IsTooFarAhead(HybridClock sent, long physical) => sent.IsTooFarAhead(physical, maxOffset);

    private static Timer ReceiptOf(long operation) => Timer.Fixed($"receipt-{operation}", TimeSpan.FromSeconds(4));

    private static HybridState Close(HybridState state, HybridClock sent, Turn<HybridMessage> turn)
    {
        turn.Cancel(ReceiptOf(state.Open[sent]));
        return state with { Open = state.Open.Remove(sent) };
    }
}
