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

    /// <summary>A sentence on a read that has more than the watched writes explain; null for any other.</summary>
    public virtual string? ExcessIn(PendingRequest read, object? reply) => null;

    protected static HistoryOperation AddBefore(PendingRequest read, long value, Outcome outcome) =>
        new(new Address(new NodeId("load"), "client"), 0, new PlainCall("add", read.Request.Key, value), 0, 1, outcome, null);

    protected static HistoryOperation Answer(PendingRequest read, object? reply) =>
        new(new Address(new NodeId(read.Request.Node), "client"), 0, new PlainCall("read", read.Request.Key), 2, 3, Outcome.Ok, reply);
}

/// <summary>Keeps a counter's sums. A value that is too high is only a doubt if old data or other clients may explain it.</summary>
internal sealed class CounterLedger(bool startsAtZero, bool hasOtherClients) : KeyLedger
{
    private static readonly PlainJudge Counter = PlainJudges.Named("counter");

    private readonly bool _isAllKnown = startsAtZero && !hasOtherClients;
    private long _attempted;

    /// <summary>The least that it had before the first add; null until a read has shown that.</summary>
    private long? _initial = startsAtZero && !hasOtherClients ? 0 : null;

    /// <summary>The most that it had then.</summary>
    private long? _maxInitial = startsAtZero ? 0 : null;

    public override void Attempt(long value) => _attempted += value;

    public override void Acknowledge(long value) => Acknowledged += value;

    public override HistoryVerdict Judge(PendingRequest read, object? reply)
    {
        var value = (long)reply!;
        _initial ??= Math.Max(0, value - _attempted);
        var sure = _initial.Value + read.Acknowledged;

        // One add stands for those of unknown outcome, with as much of their sum as the read needs.
        var unsure = Math.Clamp(value - sure, 0, _isAllKnown ? _attempted - sure : long.MaxValue);
        return Counter.Explain(new([AddBefore(read, sure, Outcome.Ok), AddBefore(read, unsure, Outcome.Unknown), Answer(read, reply)]));
    }

    public override string? ExcessIn(PendingRequest read, object? reply)
    {
        var value = (long)reply!;
        _maxInitial ??= Math.Max(0, value - read.Acknowledged);
        var max = _maxInitial + _attempted;
        return _isAllKnown || value <= max
            ? null
            : $"{read.Request.Node} read {value} from {read.Request.Key}, but the lab's adds explain at most {max}. "
                + "An add was counted twice, unless something else has added to it.";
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
