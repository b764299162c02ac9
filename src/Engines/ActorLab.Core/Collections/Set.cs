using System.Collections;
using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using MemoryPack;

namespace ActorLab.Core;

/// <summary>
/// An immutable sorted set with value equality: sets with the same items are equal, and print and enumerate alike. The default value is
/// empty. Items must be strings (sorted ordinally), enums, value tuples or <see cref="IComparable{T}"/>.
/// </summary>
[MemoryPackable(GenerateType.NoGenerate)]
[CollectionBuilder(typeof(Set), nameof(Set.Of))]
public readonly partial struct Set<T> : IReadOnlyCollection<T>, IEquatable<Set<T>>, IMemoryPackFormatterRegister
{
    private static readonly ImmutableSortedSet<T> None = ImmutableSortedSet.Create(Order<T>.Ordinal);
    private readonly ImmutableSortedSet<T>? _items;

    private Set(ImmutableSortedSet<T> items) => _items = items;

    public static Set<T> Empty => default;

    public int Count => _items?.Count ?? 0;

    public bool IsEmpty => Count == 0;

    private ImmutableSortedSet<T> Items => _items ?? None;

    /// <summary>The item at this position in sort order; the smallest is at 0.</summary>
    public T this[int index] => Items[index];

    /// <summary>The number of items that sort before <paramref name="item"/>, whether or not it is in the set.</summary>
    public int CountBefore(T item) => Items.IndexOf(item) is var at && at >= 0 ? at : ~at;

    public bool Contains(T item) => Items.Contains(item);

    public Set<T> Add(T item) => new(Items.Add(item));

    public Set<T> Remove(T item) => new(Items.Remove(item));

    public Set<T> Union(IEnumerable<T> items) => new(Items.Union(items));

    public Set<T> Except(IEnumerable<T> items) => new(Items.Except(items));

    public Set<T> Intersect(IEnumerable<T> items) => new(Items.Intersect(items));

    public bool IsSubsetOf(Set<T> other) => Items.IsSubsetOf(other.Items);

    public bool Equals(Set<T> other) =>
        ReferenceEquals(_items, other._items) || (Count == other.Count && SameItems(other));

    /// <summary>By index, because the tree's enumerator is slow to start and most sets are small.</summary>
    private bool SameItems(Set<T> other)
    {
        for (var i = 0; i < Count; i++)
        {
            if (!Order.AreEqual(this[i], other[i]))
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Whether an equal item is in the set: an order may put items at one place that are not equal.</summary>
    internal bool Holds(T item) =>
        Items.TryGetValue(item, out var actual) && EqualityComparer<T>.Default.Equals(actual, item);

    public override bool Equals(object? obj) => obj is Set<T> other && Equals(other);

    public override int GetHashCode()
    {
        var hash = Count;
        for (var i = 0; i < Count; i++)
        {
            hash = HashCode.Combine(hash, this[i]);
        }

        return hash;
    }

    public override string ToString() => $"{{{string.Join(", ", Items)}}}";

    public ImmutableSortedSet<T>.Enumerator GetEnumerator() => Items.GetEnumerator();

    IEnumerator<T> IEnumerable<T>.GetEnumerator() => Items.GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => Items.GetEnumerator();

    static void IMemoryPackFormatterRegister.RegisterFormatter() =>
        MemoryPackFormatterProvider.Register(new SetFormatter<T>());

    public static bool operator ==(Set<T> left, Set<T> right) => left.Equals(right);

    public static bool operator !=(Set<T> left, Set<T> right) => !left.Equals(right);
}

/// <summary>Factory methods for <see cref="Set{T}"/>.</summary>
public static class Set
{
    public static Set<T> Of<T>(params ReadOnlySpan<T> items) => Of((IEnumerable<T>)items.ToArray());

    public static Set<T> Of<T>(IEnumerable<T> items) => Set<T>.Empty.Union(items);

    public static Set<T> ToSet<T>(this IEnumerable<T> items) => Of(items);
}

internal sealed class SetFormatter<T> : MemoryPackFormatter<Set<T>>
{
    public override void Serialize<TBufferWriter>(ref MemoryPackWriter<TBufferWriter> writer, scoped ref Set<T> value)
    {
        writer.WriteArray(value.ToArray()!);
    }

    public override void Deserialize(ref MemoryPackReader reader, scoped ref Set<T> value)
    {
        value = reader.ReadArray<T>() is { } items ? Set.Of((IEnumerable<T>)items!) : default;
    }
}
