using ActorLab.Core;
using LongMap = ActorLab.Checking.Kernel.LongMap;

namespace ActorLab.Checking;

/// <summary>Models of objects that hold one value: registers, and the keys of a store of strings.</summary>
public sealed class ValueModel : HistoryModel
{
    /// <summary>A register with read and write. It starts as nil.</summary>
    public static readonly ValueModel Register = new(
        "register", "read and write;", null, command => command is ObjectCommand.Read or ObjectCommand.Write);

    /// <summary>A register with read, write and compare-and-set. It starts as nil.</summary>
    public static readonly ValueModel CasRegister = new(
        "cas-register", "read, write and cas;", null,
        command => command is ObjectCommand.Read or ObjectCommand.Write or ObjectCommand.CompareAndSet);

    /// <summary>A key-value store of strings, in which a missing key reads as the empty string.</summary>
    public static readonly ValueModel KeyValue = new(
        "kv", "get, put, append, delete and cas by key; every key is", "",
        command => command is ObjectCommand.Read or ObjectCommand.Write or ObjectCommand.CompareAndSet or ObjectCommand.Append or ObjectCommand.Delete);

    /// <summary>Room for more distinct operations is made only when they turn up.</summary>
    private const int MaxReserved = 1024;

    private readonly string _summaryStart;
    private readonly string? _initial;
    private readonly Predicate<object> _accepts;

    private ValueModel(string name, string summaryStart, string? initial, Predicate<object> accepts) =>
        (Name, _summaryStart, _initial, _accepts) = (name, summaryStart, initial, accepts);

    public override string Name { get; }

    public override string Summary => $"{_summaryStart} {(_initial == "" ? "\"\"" : _initial ?? "nil")} at the start";

    /// <summary>Returns a copy of the model with a different initial value.</summary>
    public ValueModel StartingWith(string? value) => new(Name, _summaryStart, value, _accepts);

    public override string? ObjectOf(HistoryOperation operation) =>
        operation.Command is ObjectCommand command ? command.Key : throw Unknown(operation);

    public override Specification Specify(ReadOnlySpan<HistoryOperation> operations, Span<int> kinds)
    {
        var specification = new ValueSpecification(_initial, Math.Min(operations.Length, MaxReserved));
        for (var i = 0; i < operations.Length; i++)
        {
            if (!_accepts(operations[i].Command))
            {
                throw Unknown(operations[i]);
            }

            kinds[i] = KindOf(operations[i], specification);
        }

        return specification;
    }

    public override string Describe(HistoryOperation operation) => ObjectText.Of(operation);

    private int KindOf(HistoryOperation operation, ValueSpecification specification) =>
        (operation.Command, operation.Outcome == Outcome.Ok ? operation.Reply : null) switch
        {
            (ObjectCommand.Read, ObjectReply.Value read) => specification.Read(read.Text),
            (ObjectCommand.Read, null) => Specification.None,
            (ObjectCommand.Write write, null or ObjectReply.Done) => specification.Write(write.Value),
            (ObjectCommand.Delete, null or ObjectReply.Done) => specification.Write(_initial),
            (ObjectCommand.Append append, null or ObjectReply.Done) => specification.Append(append.Value),
            (ObjectCommand.CompareAndSet cas, ObjectReply.Swapped(false)) => specification.Differs(cas.Expected),
            (ObjectCommand.CompareAndSet cas, null or ObjectReply.Done or ObjectReply.Swapped) =>
                specification.Swap(cas.Expected, cas.Value),
            _ => throw Unknown(operation),
        };
}

/// <summary>One value. States are texts of a pool.</summary>
internal sealed class ValueSpecification(string? initial, int expectedKinds) : Specification
{
    private readonly TextPool _texts = new(expectedKinds);
    private readonly PlainList<Kind> _kinds = new(expectedKinds);
    private readonly LongMap _numbers = new(expectedKinds);
    private bool _grows;

    private enum Does
    {
        Read,
        Write,
        Append,
        Swap,
        Differs,
    }

    public override int Initial => _texts.Of(initial);

    public override bool HasForesight => true;

    public int Read(string? value) => Number(Does.Read, value);

    public int Write(string? value) => Number(Does.Write, value);

    /// <summary>A comparison that set the value.</summary>
    public int Swap(string? expected, string? value) => Number(Does.Swap, expected, value);

    /// <summary>A comparison that found another value.</summary>
    public int Differs(string? expected) => Number(Does.Differs, expected);

    public int Append(string tail)
    {
        _grows = true;
        return Number(Does.Append, tail);
    }

    public override int Step(int state, int kind)
    {
        var (does, text, other) = _kinds[kind];
        return does switch
        {
            Does.Read => state == text ? state : None,
            Does.Write => text,
            Does.Append => _texts.Append(state, text),
            Does.Swap => state == text ? other : None,
            _ => state != text ? state : None,
        };
    }

    public override bool Observes(int kind)
    {
        var (does, text, other) = _kinds[kind];
        return does is Does.Read or Does.Differs || (does == Does.Swap && text == other);
    }

    public override bool Demands(int kind) => _kinds[kind].Does is Does.Read or Does.Swap or Does.Differs;

    public override int Overwrites(int kind) => _kinds[kind] switch
    {
        (Does.Write, var text, _) => text,
        (Does.Swap, _, var other) => other,
        _ => None,
    };

    public override bool Leads(int state, int kind)
    {
        var (does, text, _) = _kinds[kind];
        return does switch
        {
            Does.Read or Does.Swap => state == text || (_grows && (state == TextPool.Null || _texts.StartsWith(text, state))),
            Does.Differs => _grows || state != text,
            _ => true,
        };
    }

    public override bool Grows(int state, int kind, int goal) => _kinds[goal].Does is Does.Differs
        || _texts.HasAt(_kinds[goal].Text, state, _kinds[kind].Text);

    public override string Describe(int state) => state == TextPool.Null ? "nil" : _texts.ToString(state);

    private int Number(Does does, string? text, string? other = null)
    {
        var kind = new Kind(does, _texts.Of(text), does == Does.Swap ? _texts.Of(other) : 0);

        // Only a swap has a second text, and numbers of texts are never negative.
        var key = LongMap.Key(kind.Text, does == Does.Swap ? kind.Other : ~(int)does);
        if (_numbers[key] is var known and >= 0)
        {
            return known;
        }

        _numbers.Add(key, _kinds.Count);
        _kinds.Add(kind);
        return _kinds.Count - 1;
    }

    private readonly record struct Kind(Does Does, int Text, int Other);
}
