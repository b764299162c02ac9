using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>A history, and where each of its events is in its file.</summary>
/// <param name="History">Its times are the places of the events, or else among the <see cref="Times"/>.</param>
/// <param name="Lines">The line of each event, from 1. Empty for the history of a run.</param>
public sealed record FileHistory(History History, IReadOnlyList<int> Lines)
{
    /// <summary>Null unless the transactions are kept in this form. <see cref="History"/> is empty then.</summary>
    public PackedTxns? Packed { get; init; }

    /// <summary>The operations of a history of transactions, however they are kept.</summary>
    public TxnHistory Txns => Packed ?? TxnHistory.Of(History);

    /// <summary>What whoever judges it should know of the file, as sentences.</summary>
    public IReadOnlyList<string> Remarks { get; init; } = [];

    /// <summary>False if the file does not say when operations began.</summary>
    public bool HasRealTime { get; init; } = true;

    /// <summary>False if the file does not say who ran the operations.</summary>
    public bool HasProcesses { get; init; } = true;

    /// <summary>How long it took to read the file.</summary>
    public TimeSpan Reading { get; init; }

    /// <summary>The time of each event, ascending; null if the history's times are places.</summary>
    public List<long>? Times { get; init; }

    /// <summary>False if no event has a time.</summary>
    public bool HasTimes { get; init; }

    /// <summary>The line of the event at a time of the history.</summary>
    public int LineAt(long time) => Lines[Times?.BinarySearch(time) ?? (int)time];

    /// <summary>Such as <c>lines 5 to 6</c>, or the client's number for the operation if the history is not from a file.</summary>
    public string PlaceOf(HistoryOperation operation)
    {
        if (Lines.Count == 0)
        {
            return $"operation {operation.Number}";
        }

        var from = LineAt(operation.InvokedAt);
        return operation.Outcome == Outcome.Unknown || operation.CompletedAt is not { } end ? $"open from line {from}"
            : LineAt(end) == from ? $"line {from}"
            : $"lines {from} to {LineAt(end)}";
    }
}
