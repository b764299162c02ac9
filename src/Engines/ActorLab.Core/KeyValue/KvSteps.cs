using ActorLab.Core;
using MemoryPack;

namespace ActorLab.Algorithms.KeyValue;

/// <summary>Which keys are meant.</summary>
public enum KvRangeKind : byte
{
    /// <summary>The key <see cref="KvRange.From"/> alone.</summary>
    One,

    /// <summary>All keys that begin with <see cref="KvRange.From"/>; all keys when it is empty.</summary>
    Prefix,

    /// <summary>All keys from <see cref="KvRange.From"/> on.</summary>
    Onwards,

    /// <summary>The keys from <see cref="KvRange.From"/> on, before <see cref="KvRange.To"/>.</summary>
    Between,
}

/// <summary>Some keys, in ordinal order.</summary>
/// <param name="Kind">How the rest is read.</param>
/// <param name="From">The key, the prefix, or the first key.</param>
/// <param name="To">The key behind the last; empty but for <see cref="KvRangeKind.Between"/>.</param>
[MemoryPackable]
public readonly partial record struct KvRange(KvRangeKind Kind, string From, string To = "")
{
    public bool Contains(string key) => Kind switch
    {
        KvRangeKind.One => key == From,
        KvRangeKind.Prefix => key.StartsWith(From, StringComparison.Ordinal),
        KvRangeKind.Onwards => string.CompareOrdinal(key, From) >= 0,
        _ => string.CompareOrdinal(key, From) >= 0 && string.CompareOrdinal(key, To) < 0,
    };
}

/// <summary>When a key was written, in revisions of the store: it counts the commands that changed something.</summary>
/// <param name="Created">The revision that made the key, after its last removal.</param>
/// <param name="Modified">The revision of its last write.</param>
/// <param name="Writes">How often it was written since it was made; from 1.</param>
[MemoryPackable]
public sealed partial record KvVersion(long Created, long Modified, long Writes);

/// <summary>A key with its value and when it was written: see <see cref="KvVersion"/>.</summary>
[MemoryPackable]
public sealed partial record KvItem(string Key, string Value, long Created, long Modified, long Writes);

/// <summary>What a comparison looks at.</summary>
public enum KvAspect : byte
{
    Value,
    Created,
    Modified,
    Writes,
}

/// <summary>How it compares.</summary>
public enum KvRelation : byte
{
    Equal,
    NotEqual,
    Less,
    Greater,
}

/// <summary>
/// A condition on every key of a range that is there. Where none is, it is compared as one key with 0 for each number, and
/// every comparison of values fails.
/// </summary>
/// <param name="Range">The keys.</param>
/// <param name="Aspect">What of them.</param>
/// <param name="Relation">How, with the key on the left.</param>
/// <param name="Text">What a value is compared with, in ordinal order.</param>
/// <param name="Number">What a number is compared with.</param>
[MemoryPackable]
public sealed partial record KvCompare(KvRange Range, KvAspect Aspect, KvRelation Relation, string Text, long Number);

/// <summary>One step of a <see cref="KvCommand.Transact"/>.</summary>
[MemoryPackable]
[MemoryPackUnion(0, typeof(Read))]
[MemoryPackUnion(1, typeof(Put))]
[MemoryPackUnion(2, typeof(Delete))]
[MemoryPackUnion(3, typeof(Nested))]
public abstract partial record KvStep
{
    /// <summary>Answered with <see cref="KvResult.Items"/>.</summary>
    /// <param name="Range">Which keys.</param>
    /// <param name="Limit">At most so many items; 0 for all.</param>
    /// <param name="CountOnly">No items, only how many there are.</param>
    /// <param name="KeysOnly">Values stay empty.</param>
    [MemoryPackable]
    public sealed partial record Read(KvRange Range, int Limit, bool CountOnly, bool KeysOnly) : KvStep;

    /// <summary>Answered with <see cref="KvResult.Written"/>.</summary>
    /// <param name="Key">Which key.</param>
    /// <param name="Value">The value it gets.</param>
    /// <param name="Previous">Whether the answer has what was there before.</param>
    [MemoryPackable]
    public sealed partial record Put(string Key, string Value, bool Previous) : KvStep;

    /// <summary>Answered with <see cref="KvResult.Removed"/>.</summary>
    /// <param name="Range">Which keys.</param>
    /// <param name="Previous">Whether the answer has what was there before.</param>
    [MemoryPackable]
    public sealed partial record Delete(KvRange Range, bool Previous) : KvStep;

    /// <summary>
    /// A transaction within the transaction, answered with <see cref="KvResult.Nested"/>. Its comparisons look at the store as it was
    /// before the first step of all.
    /// </summary>
    /// <param name="Compares">Conditions, all at once; none always hold.</param>
    /// <param name="Then">What is done when they hold.</param>
    /// <param name="Else">What is done when they do not.</param>
    [MemoryPackable]
    public sealed partial record Nested(Seq<KvCompare> Compares, Seq<KvStep> Then, Seq<KvStep> Else) : KvStep;
}

/// <summary>What a <see cref="KvStep"/> found or did.</summary>
[MemoryPackable]
[MemoryPackUnion(0, typeof(Items))]
[MemoryPackUnion(1, typeof(Written))]
[MemoryPackUnion(2, typeof(Removed))]
[MemoryPackUnion(3, typeof(Nested))]
public abstract partial record KvResult
{
    /// <param name="Found">In ordinal order of their keys.</param>
    /// <param name="Count">How many keys the range has; more than were found where a limit cut them off.</param>
    [MemoryPackable]
    public sealed partial record Items(Seq<KvItem> Found, int Count) : KvResult;

    /// <param name="Previous">What was there before, where it was asked for.</param>
    [MemoryPackable]
    public sealed partial record Written(KvItem? Previous) : KvResult;

    /// <param name="Count">How many keys there were.</param>
    /// <param name="Previous">What was there before, where it was asked for.</param>
    [MemoryPackable]
    public sealed partial record Removed(int Count, Seq<KvItem> Previous) : KvResult;

    /// <param name="Held">Whether its comparisons held.</param>
    /// <param name="Results">Of the steps that were taken, in their order.</param>
    [MemoryPackable]
    public sealed partial record Nested(bool Held, Seq<KvResult> Results) : KvResult;
}
