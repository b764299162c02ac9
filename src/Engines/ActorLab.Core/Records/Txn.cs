using MemoryPack;

namespace ActorLab.Core;

/// <summary>
/// A transaction in a history. In the command, reads have no values; the reply repeats the steps with the values that were read.
/// </summary>
[MemoryPackable]
public sealed partial record Txn(Seq<TxnStep> Steps)
{
    public override string ToString() => string.Join(", ", Steps);
}

public enum TxnStepKind
{
    Read,

    /// <summary>Replaces the value of a register.</summary>
    Write,

    /// <summary>Adds an element to the end of a list.</summary>
    Append,
}

/// <summary>One access to a register or a list. A history writes each value to a key at most once, so that a read identifies its writer.</summary>
/// <param name="Kind">What it does.</param>
/// <param name="Key">The register or list.</param>
/// <param name="Value">What was written, appended, or read from a register; null for nothing.</param>
/// <param name="Elements">What was read from a list.</param>
[MemoryPackable]
public sealed partial record TxnStep(TxnStepKind Kind, string Key, string? Value, Seq<string> Elements)
{
    private const int MaxElementsShown = 8;

    /// <summary>Distinguishes a read of an empty list from a read of an empty register.</summary>
    public bool IsListRead { get; init; }

    public static TxnStep Read(string key, string? value = null) => new(TxnStepKind.Read, key, value, default);

    public static TxnStep ReadList(string key, Seq<string> elements) => new(TxnStepKind.Read, key, null, elements) { IsListRead = true };

    public static TxnStep Write(string key, string value) => new(TxnStepKind.Write, key, value, default);

    public static TxnStep Append(string key, string value) => new(TxnStepKind.Append, key, value, default);

    /// <summary>Describes the step in the past tense, such as <c>appended 3 to x</c>. Long values and lists are abridged.</summary>
    public override string ToString() => ToString([]);

    /// <param name="cited">Positions in a long list that stay visible, with their neighbours. Without any, its end does.</param>
    public string ToString(Seq<int> cited) => Kind switch
    {
        TxnStepKind.Write => $"wrote {Short(Key)} = {Short(Value)}",
        TxnStepKind.Append => $"appended {Short(Value)} to {Short(Key)}",
        _ when Elements.IsEmpty => $"read {Short(Key)} = {Short(Value)}",
        _ => $"read {Short(Key)} = [{string.Join(' ', Abridge.Keeping(Elements.Count, Shown(cited), i => Short(Elements[i])))}]",
    };

    public static string Short(string? text) => Abridge.Middle(text ?? "nil", 40);

    private IEnumerable<int> Shown(Seq<int> cited) => cited.IsEmpty || Elements.Count <= MaxElementsShown
        ? Enumerable.Range(Elements.Count - MaxElementsShown, MaxElementsShown)
        : cited.SelectMany(position => Enumerable.Range(position - 1, 3)).Append(Elements.Count - 1);
}
