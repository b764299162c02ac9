namespace ActorLab.Core;

/// <summary>Collects the reports of clients into a history, in amortised O(log n) per report.</summary>
public sealed class HistoryBuilder
{
    private readonly List<HistoryOperation> _operations = [];
    private readonly SortedDictionary<(long Number, Address Client), int> _open = [];

    /// <summary>The number of operations so far.</summary>
    public int Count => _operations.Count;

    /// <summary>The number of operations that have not completed yet.</summary>
    public int Open => _open.Count;

    /// <summary>Records an invocation or a completion.</summary>
    /// <param name="at">The time, in microseconds on the host's clock.</param>
    /// <param name="client">The client role that reports.</param>
    /// <param name="happening">What it reports.</param>
    /// <exception cref="ArgumentException">The event completes an operation that was never invoked, or is already complete.</exception>
    public void Add(long at, Address client, HistoryEvent happening)
    {
        switch (happening)
        {
            case HistoryEvent.Invoked invoked:
                _open[(invoked.Operation, client)] = _operations.Count;
                _operations.Add(HistoryOperation.Of(at, client, invoked));
                break;
            case HistoryEvent.Completed completed:
                if (!_open.Remove((completed.Operation, client), out var place))
                {
                    throw History.NotOpen(client, completed);
                }

                _operations[place] = _operations[place].After(at, completed);
                break;
            default:
                throw new ArgumentException($"A history knows no {happening.GetType().Name}.");
        }
    }

    /// <summary>The history so far; later reports do not change it.</summary>
    public History ToHistory() => new(_operations.ToSeq());
}
