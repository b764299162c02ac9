using ActorLab.Checking;
using ActorLab.Core;

namespace ActorLab.Inspection;

/// <summary>
/// The writes to one key, folded to a bounded size. For each read it makes a short history that stands for the whole one, and asks the
/// judge that <c>lab test</c> uses.
/// </summary>
internal abstract class KeyLedger
{
    /// <summary>Grows with each acknowledged write, so it says which writes came before a read.</summary>
    public long Acknowledged { get; protected set; }

    /// <summary>When the last write was acknowledged.</summary>
    public long WrittenAt { get; set; }

    public virtual void Attempt(long value)
    {
    }

    public abstract void Acknowledge(long value);

    /// <summary>Judges a read as one that may not be stale.</summary>
    public abstract HistoryVerdict Judge(PendingRequest read, object? reply);

    protected static HistoryOperation AddBefore(PendingRequest read, long value, Outcome outcome) =>
        new(new Address(new NodeId("load"), "client"), 0, new PlainCall("add", read.Request.Key, value), 0, 1, outcome, null);

    protected static HistoryOperation Answer(PendingRequest read, object? reply) =>
        new(new Address(new NodeId(read.Request.Node), "client"), 0, new PlainCall("read", read.Request.Key), 2, 3, Outcome.Ok, reply);
}

/// <summary>Keeps a counter's sums. Unless the counter is known to start at 0, no value is too high.</summary>
internal sealed class CounterLedger(bool startsAtZero) : KeyLedger
{
    private static readonly PlainJudge Counter = PlainJudges.Named("counter");

    private long _attempted;

    /// <summary>The least that it had before the first add; null until a read has shown that.</summary>
    private long? _initial = startsAtZero ? 0 : null;

    public override void Attempt(long value) => _attempted += value;

    public override void Acknowledge(long value) => Acknowledged += value;

    public override HistoryVerdict Judge(PendingRequest read, object? reply)
    {
        var value = (long)reply!;
        _initial ??= Math.Max(0, value - _attempted);
        var sure = _initial.Value + read.Acknowledged;

        // One add stands for those of unknown outcome, with as much of their sum as the read needs.
        var unsure = Math.Clamp(value - sure, 0, startsAtZero ? _attempted - sure : long.MaxValue);
        return Counter.Explain(new([AddBefore(read, sure, Outcome.Ok), AddBefore(read, unsure, Outcome.Unknown), Answer(read, reply)]));
    }
}

/// <summary>Keeps a set's newest acknowledged elements. Any other element may be in a read, or missing from it.</summary>
internal sealed class SetLedger : KeyLedger
{
    private const int MaxElements = 1_000;

    private static readonly PlainJudge Set = PlainJudges.Named("set");

    private readonly Queue<long> _elements = new();

    public override void Acknowledge(long value)
    {
        Acknowledged++;
        _elements.Enqueue(value);
        if (_elements.Count > MaxElements)
        {
            _elements.Dequeue();
        }
    }

    public override HistoryVerdict Judge(PendingRequest read, object? reply)
    {
        var earlier = _elements.SkipLast((int)(Acknowledged - read.Acknowledged)).ToList();
        var shown = earlier.Intersect((long[])reply!).ToArray();
        return Set.Explain(new([.. earlier.Select(element => AddBefore(read, element, Outcome.Ok)), Answer(read, shown)]));
    }
}
