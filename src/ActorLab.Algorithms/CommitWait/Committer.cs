using ActorLab.Core;

namespace ActorLab.Algorithms.CommitWait;

/// <summary>A user's transaction. It writes nothing: only its timestamp matters here.</summary>
public sealed record Commit(bool Waits = true);

/// <summary>A committer's message to itself: see <see cref="RealTimeOrder"/>.</summary>
public sealed record AssignTimestamp(long Operation, bool Waits);

/// <summary>The transaction is visible.</summary>
public sealed record Committed(long Timestamp)
{
    public override string ToString() => $"committed at {ClockText.Moment(Timestamp)}";
}

/// <param name="Last">The latest timestamp that it assigned.</param>
/// <param name="Waiting">Transactions in commit wait, in the order of their timestamps.</param>
/// <param name="Visible">How many it has answered since it booted.</param>
public sealed record CommitterState(long? Last, Seq<(long Operation, long Timestamp)> Waiting, long Visible) : IInMemory;

/// <summary>
/// Timestamps transactions by the two rules of Spanner's section 4.1.2. Committers never talk to each other: the clocks alone order
/// their transactions. No disk is needed, because every timestamp that a user has seen is already in the past.
/// </summary>
public class Committer : IRole<CommitterState, AssignTimestamp>, IServes<CommitterState, Commit, AssignTimestamp>
{
    public const string RoleName = "committer";

    private const int MaxWaiting = 10_000;

    /// <summary>In microseconds. The clock or its bound may change during a long wait.</summary>
    private const long MaxSleep = 100_000;

    public static Address At(NodeId node) => new(node, RoleName);

    public CommitterState Boot(Turn<AssignTimestamp> turn) => new(null, [], 0);

    public CommitterState Serve(CommitterState state, Invoke invoke, Commit command, Turn<AssignTimestamp> turn)
    {
        turn.Tell(turn.Self, new AssignTimestamp(invoke.Operation, command.Waits));
        return state;
    }

    public CommitterState Receive(CommitterState state, Address sender, AssignTimestamp message, Turn<AssignTimestamp> turn)
    {
        if (state.Waiting.Count == MaxWaiting)
        {
            turn.Refuse(message.Operation, $"{MaxWaiting} transactions are already waiting for the clock of {turn.Self.Node}.");
            return state;
        }

        var timestamp = Math.Max(Start(turn.Clock), (state.Last + 1) ?? long.MinValue);
        if (!message.Waits)
        {
            turn.Answer(message.Operation, new Committed(timestamp));
            return state with { Last = timestamp, Visible = state.Visible + 1 };
        }

        return Reveal(state with { Last = timestamp, Waiting = state.Waiting.Add((message.Operation, timestamp)) }, turn);
    }

    public CommitterState Expire(CommitterState state, Timer timer, Turn<AssignTimestamp> turn) => Reveal(state, turn);

    /// <summary>Start: the timestamp is not in the past.</summary>
    protected virtual long Start(ClockInterval now) => now.Latest;

    /// <summary>Commit wait: nobody sees the transaction until its timestamp is in the past.</summary>
    protected virtual bool HasPassed(long timestamp, ClockInterval now) => now.IsAfter(timestamp);

    private CommitterState Reveal(CommitterState state, Turn<AssignTimestamp> turn)
    {
        while (state.Waiting is [var (operation, timestamp), ..])
        {
            if (!HasPassed(timestamp, turn.Clock))
            {
                turn.Start(Timer.Fixed("wait", TimeSpan.FromMicroseconds(Math.Clamp(timestamp + 1 - turn.Clock.Earliest, 1, MaxSleep))));
                break;
            }

            turn.Answer(operation, new Committed(timestamp));
            state = state with { Waiting = state.Waiting.Skip(1), Visible = state.Visible + 1 };
        }

        return state;
    }
}
