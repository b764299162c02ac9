using System.Diagnostics;
using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>Judges a history while it grows. Only the objects that had new answers are searched again.</summary>
/// <param name="property">What must hold.</param>
/// <param name="objectOf">The object that an operation touches; null if it may touch all, and then all are judged as one.</param>
public sealed class HistoryWatch(Property.OfHistory property, Func<HistoryOperation, string?> objectOf)
{
    public const int MaxOperations = 200_000;

    /// <summary>A shorter history is kept whole.</summary>
    internal const int ShortenedFrom = 2_000;

    /// <summary>After a search it rests this many times as long, so that a hard history cannot take a whole core.</summary>
    private const int Rest = 5;

    /// <summary>A history that is not checked only grows, so after this many searches in a row without a result it is left alone.</summary>
    private const int MaxFailures = 3;

    /// <summary>A client that dies answers nothing. After this long, the outcome of its operation is unknown for good.</summary>
    private const long MaxOpenMicros = 300_000_000;

    private readonly List<HistoryOperation> _operations = [];
    private readonly Dictionary<(Address, long), int> _open = [];
    private readonly Dictionary<string, List<int>> _objects = [];
    private readonly HashSet<string> _changed = [];
    private bool _isOneObject;
    private int _failures;
    private int _shortensAt = ShortenedFrom;
    private int _succeeded;
    private long _last;
    private long _restsUntil;
    private Since? _full;
    private Since? _undecided;

    public Property.OfHistory Property => property;

    public Since? Breach { get; private set; }

    public Since? Doubt => _undecided ?? _full;

    /// <summary>The time of the oldest answer that no search has covered; null if there is none.</summary>
    public long? PendingSince { get; private set; }

    /// <summary>How many successful operations the searches have covered.</summary>
    public int Judged { get; private set; }

    /// <summary>How many successful operations the judge does not look at.</summary>
    public int LeftOut { get; private set; }

    /// <summary>Whether the judge looks at an operation that has ended.</summary>
    public Func<HistoryOperation, bool> Covers { get; init; } = _ => true;

    /// <summary>
    /// Given a correct history and a time before which no operation is open, a shorter one that allows the same continuations.
    /// Open operations stay in it.
    /// </summary>
    public Func<IReadOnlyList<HistoryOperation>, long, IEnumerable<HistoryOperation>>? Shorten { get; init; }

    internal int Kept => _operations.Count;

    public void Add(long at, Address client, HistoryEvent report)
    {
        if (_operations.Count >= MaxOperations)
        {
            _full ??= new Since(at, $"The history has more than the {MaxOperations:N0} operations that the checker remembers.");
        }

        if (_full is not null || Breach is not null || _failures == MaxFailures)
        {
            return;
        }

        _last = Math.Max(at, _last + 1);
        if (report is HistoryEvent.Invoked invoked)
        {
            _open[(client, report.Operation)] = _operations.Count;
            Keep(new HistoryOperation(client, report.Operation, invoked.Command, _last, null, Outcome.Unknown, null));
        }
        else if (report is HistoryEvent.Completed end && _open.Remove((client, report.Operation), out var place))
        {
            var operation = _operations[place] with { CompletedAt = _last, Outcome = end.Outcome, Reply = end.Reply, Reason = end.Reason };
            _operations[place] = operation;
            _changed.Add(objectOf(operation) ?? "");
            PendingSince ??= at;
            if (end.Outcome == Outcome.Ok)
            {
                (_succeeded, LeftOut) = Covers(operation) ? (_succeeded + 1, LeftOut) : (_succeeded, LeftOut + 1);
            }
        }
    }

    /// <param name="isUrgent">Whether to search even while it would rest.</param>
    public void Judge(bool isUrgent)
    {
        var began = Stopwatch.GetTimestamp();
        if (Breach is not null || _failures == MaxFailures || PendingSince is not { } since || (began < _restsUntil && !isUrgent))
        {
            return;
        }

        var operations = _isOneObject ? _operations : _changed.SelectMany(name => _objects[name]).Order().Select(place => _operations[place]);
        var judgement = property.Judge(new History(operations.ToSeq()));
        _restsUntil = began + ((Stopwatch.GetTimestamp() - began) * (Rest + 1));
        Breach = judgement.Fault is { } fault ? new Since(fault.At, SafeText.Shorten(fault.Reason, 600)) : null;
        _undecided = judgement.Doubt is { } doubt ? new Since(since, doubt) : null;
        _failures = _undecided is null ? 0 : _failures + 1;
        if (_undecided is null)
        {
            _changed.Clear();
            (PendingSince, Judged) = (null, _succeeded);
            ShortenIfLong();
        }
    }

    /// <summary>The size of the commands and replies that it keeps, in their canonical form.</summary>
    public long MeasureBytes() => _operations.Sum(one => (long)Canonical.Bytes(one.Command).Length + Canonical.Bytes(one.Reply).Length);

    private void Keep(HistoryOperation operation)
    {
        var name = objectOf(operation);
        _isOneObject |= name is null;
        _objects.TryAdd(name ?? "", []);
        _objects[name ?? ""].Add(_operations.Count);
        _operations.Add(operation);
    }

    private void ShortenIfLong()
    {
        if (Shorten is null || Breach is not null || _operations.Count < _shortensAt)
        {
            return;
        }

        var open = _open.Values.Select(place => _operations[place]).Where(one => _last - one.InvokedAt < MaxOpenMicros).ToHashSet();
        var shorter = Shorten(_operations, open.Select(one => one.InvokedAt).Append(_last + 1).Min()).OrderBy(one => one.InvokedAt).ToList();
        _operations.Clear();
        _objects.Clear();
        _open.Clear();
        _isOneObject = false;
        foreach (var operation in shorter)
        {
            if (open.Contains(operation))
            {
                _open[(operation.Client, operation.Number)] = _operations.Count;
            }

            Keep(operation);
        }

        _shortensAt = _operations.Count + Math.Max(ShortenedFrom, _operations.Count / 4);
    }
}
