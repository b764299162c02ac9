using System.Collections;
using System.Diagnostics.CodeAnalysis;
using MemoryPack;

namespace ActorLab.Core;

/// <summary>
/// An immutable map sorted by key, with value equality over keys and values. The default value is empty, and lookups and updates take O(log
/// n) time. Keys must be strings (sorted ordinally), enums, value tuples or <see cref="IComparable{T}"/>.
/// </summary>
[MemoryPackable(GenerateType.NoGenerate)]
public readonly partial struct Map<TKey, TValue>
    : IReadOnlyCollection<KeyValuePair<TKey, TValue>>, IEquatable<Map<TKey, TValue>>, IMemoryPackFormatterRegister
    where TKey : notnull
{
    private readonly MapNode<TKey, TValue>? _root;

    private Map(MapNode<TKey, TValue>? root) => _root = root;

    public static Map<TKey, TValue> Empty => default;

    public int Count => _root?.Count ?? 0;

    public bool IsEmpty => _root is null;

    public IEnumerable<TKey> Keys => _root is null ? [] : _root.IsLeaf ? _root.Keys : _root.Leaves().SelectMany(leaf => leaf.Keys);

    public IEnumerable<TValue> Values => _root is null ? [] : _root.IsLeaf ? _root.Values : _root.Leaves().SelectMany(leaf => leaf.Values);

    /// <summary>The value stored under a key.</summary>
    /// <exception cref="KeyNotFoundException">The map has no such key.</exception>
    public TValue this[TKey key] => _root?.Find(key, out var place) is { } leaf ? leaf.Values[place] : throw Missing(key);

    public bool ContainsKey(TKey key) => _root?.Find(key, out _) is not null;

    public bool TryGetValue(TKey key, [MaybeNullWhen(false)] out TValue value)
    {
        (var found, value) = _root?.Find(key, out var place) is { } leaf ? (true, leaf.Values[place]) : (false, default);
        return found;
    }

    /// <summary>Returns the value stored under a key, or the default value of its type if the key is missing.</summary>
    public TValue? Find(TKey key) => FindOr(key, default!);

    public TValue FindOr(TKey key, TValue otherwise) => _root?.Find(key, out var place) is { } leaf ? leaf.Values[place] : otherwise;

    /// <summary>Returns a map in which the key has this value, whether or not the key was already present.</summary>
    public Map<TKey, TValue> Set(TKey key, TValue value) => new(_root?.Set(key, value) ?? new([key], [value]));

    public Map<TKey, TValue> SetAll(IEnumerable<KeyValuePair<TKey, TValue>> pairs) => pairs.Aggregate(this, (map, pair) => map.Set(pair.Key, pair.Value));

    public Map<TKey, TValue> Remove(TKey key) => new(_root?.Remove(key));

    public Map<TKey, TValue> RemoveAll(IEnumerable<TKey> keys) => keys.Aggregate(this, (map, key) => map.Remove(key));

    public bool Equals(Map<TKey, TValue> other) => _root == other._root || (Count == other.Count && SameItems(other));

    /// <summary>Whether an equal key is in the map: an order may put keys at one place that are not equal.</summary>
    internal bool Holds(TKey key) => _root?.Find(key, out var place) is { } leaf && Order.AreEqual(leaf.Keys[place], key);

    /// <summary>
    /// Replaces a value in place, unless <paramref name="original"/> would see the change. This map must have been derived from it, and
    /// the caller must be the only one to hold this version and those in between.
    /// </summary>
    internal bool TryOverwrite(TKey key, TValue value, Map<TKey, TValue> original)
    {
        if (_root == original._root || _root?.Find(key, out var place) is not { } leaf || leaf == original._root?.Find(key, out _))
        {
            return false;
        }

        leaf.Values[place] = value; // leaves share their keys, but never their values
        return true;
    }

    private static KeyNotFoundException Missing(TKey key) => new($"The map has no key {key}.");

    /// <summary>Pair by pair: the pairs themselves compare by reflection, which is slow.</summary>
    private bool SameItems(Map<TKey, TValue> other)
    {
        using var theirs = other.GetEnumerator();
        foreach (var (key, value) in this)
        {
            if (!theirs.MoveNext()
                || !Order.AreEqual(key, theirs.Current.Key)
                || !Order.AreEqual(value, theirs.Current.Value))
            {
                return false;
            }
        }

        return true;
    }

    public override bool Equals(object? obj) => obj is Map<TKey, TValue> other && Equals(other);

    public override int GetHashCode()
    {
        var hash = Count;
        foreach (var (key, value) in this)
        {
            hash = HashCode.Combine(hash, key, value);
        }

        return hash;
    }

    public override string ToString() => $"{{{string.Join(", ", this.Select(pair => $"{pair.Key}: {pair.Value}"))}}}";

    public MapEnumerator<TKey, TValue> GetEnumerator() => new(_root);

    IEnumerator<KeyValuePair<TKey, TValue>> IEnumerable<KeyValuePair<TKey, TValue>>.GetEnumerator() => GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    static void IMemoryPackFormatterRegister.RegisterFormatter() =>
        MemoryPackFormatterProvider.Register(new MapFormatter<TKey, TValue>());

    public static bool operator ==(Map<TKey, TValue> left, Map<TKey, TValue> right) => left.Equals(right);

    public static bool operator !=(Map<TKey, TValue> left, Map<TKey, TValue> right) => !left.Equals(right);
}

/// <summary>Factory methods for <see cref="Map{TKey,TValue}"/>.</summary>
public static class Map
{
    public static Map<TKey, TValue> Of<TKey, TValue>(params ReadOnlySpan<(TKey Key, TValue Value)> pairs)
        where TKey : notnull => pairs.ToArray().ToMap(pair => pair.Key, pair => pair.Value);

    public static Map<TKey, TValue> ToMap<TItem, TKey, TValue>(
        this IEnumerable<TItem> items, Func<TItem, TKey> key, Func<TItem, TValue> value)
        where TKey : notnull =>
        Map<TKey, TValue>.Empty.SetAll(items.Select(item => KeyValuePair.Create(key(item), value(item))));
}

internal sealed class MapFormatter<TKey, TValue> : MemoryPackFormatter<Map<TKey, TValue>>
    where TKey : notnull
{
    public override void Serialize<TBufferWriter>(ref MemoryPackWriter<TBufferWriter> writer, scoped ref Map<TKey, TValue> value)
    {
        writer.WriteArray(value.Keys.ToArray()!);
        writer.WriteArray(value.Values.ToArray()!);
    }

    public override void Deserialize(ref MemoryPackReader reader, scoped ref Map<TKey, TValue> value)
    {
        var keys = reader.ReadArray<TKey>();
        var values = reader.ReadArray<TValue>();
        if (keys is null || values is null || keys.Length != values.Length)
        {
            MemoryPackSerializationException.ThrowMessage("A serialized map has different numbers of keys and values.");
        }

        value = keys.Zip(values).ToMap(pair => pair.First!, pair => pair.Second!);
    }
}
