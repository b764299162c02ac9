namespace ActorLab.Core;

/// <summary>One operation in a client history. Times are in microseconds on the clock of the host that recorded the history.</summary>
/// <param name="Client">The client role.</param>
/// <param name="Number">The client's number for it.</param>
/// <param name="Command">What was asked.</param>
/// <param name="InvokedAt">When it was asked.</param>
/// <param name="CompletedAt">When the answer came; null while there is none.</param>
/// <param name="Outcome"><see cref="Core.Outcome.Unknown"/> while there is no answer.</param>
/// <param name="Reply">The answer, where there is one.</param>
/// <param name="Reason">A sentence, when the answer is not <see cref="Core.Outcome.Ok"/>.</param>
public sealed record HistoryOperation(
    Address Client, long Number, object Command, long InvokedAt, long? CompletedAt, Outcome Outcome, object? Reply,
    string Reason = "")
{
    internal static HistoryOperation Of(long at, Address client, HistoryEvent.Invoked invoked) =>
        new(client, invoked.Operation, invoked.Command, at, null, Outcome.Unknown, null);

    internal HistoryOperation After(long at, HistoryEvent.Completed completed) => this with
    {
        CompletedAt = at,
        Outcome = completed.Outcome,
        Reply = completed.Reply,
        Reason = completed.Reason,
    };
}

/// <summary>The operations of all clients of a run, in the order of their invocations.</summary>
public sealed record History(Seq<HistoryOperation> Operations)
{
    public static readonly History Empty = new(Seq<HistoryOperation>.Empty);

    /// <summary>
    /// Returns the history with one more event. A completion copies the whole history, which suits the short ones in the model checker; use
    /// a <see cref="HistoryBuilder"/> for long ones.
    /// </summary>
    /// <exception cref="ArgumentException">The event completes an operation that was never invoked, or is already complete.</exception>
    public History After(long at, Address client, HistoryEvent happening)
    {
        switch (happening)
        {
            case HistoryEvent.Invoked invoked:
                return new History(Operations.Add(HistoryOperation.Of(at, client, invoked)));
            case HistoryEvent.Completed completed:
                var place = OpenPlace(client, completed);
                return new History(Operations.SetItem(place, Operations[place].After(at, completed)));
            default:
                throw new ArgumentException($"A history knows no {happening.GetType().Name}.");
        }
    }

    internal static ArgumentException NotOpen(Address client, HistoryEvent.Completed completed) =>
        new($"{client} completed operation {completed.Operation}, which is not open.");

    private int OpenPlace(Address client, HistoryEvent.Completed completed)
    {
        for (var i = Operations.Count - 1; i >= 0; i--)
        {
            var operation = Operations[i];
            if (operation.Client == client && operation.Number == completed.Operation && operation.CompletedAt is null)
            {
                return i;
            }
        }

        throw NotOpen(client, completed);
    }
}
