namespace ActorLab.Core;

/// <summary>
/// A node of an immutable B+ tree. A change copies one short array on each level and shares the rest; a small map is a single
/// leaf. Removal drops empty nodes and does not merge sparse ones, so only insertions add to the height.
/// </summary>
internal sealed class MapNode<TKey, TValue>
{
    /// <summary>A node with more keys is split in two.</summary>
    private const int MaxKeys = 16;

    private readonly MapNode<TKey, TValue>[]? _children;
    private readonly TValue[]? _values;

    public MapNode(TKey[] keys, TValue[] values) => (Keys, _values, Count) = (keys, values, keys.Length);

    private MapNode(TKey[] keys, MapNode<TKey, TValue>[] children, int count) => (Keys, _children, Count) = (keys, children, count);

    /// <summary>The number of items in the subtree; never 0.</summary>
    public int Count { get; }

    /// <summary>Sorted. In a branch, key i is above all of child i and is the lower bound of child i + 1.</summary>
    public TKey[] Keys { get; }

    /// <summary>Only leaves have values.</summary>
    public TValue[] Values => _values!;

    public bool IsLeaf => _children is null;

    /// <summary>The leaf that has the key, and the key's place in it; null if there is no such key.</summary>
    public MapNode<TKey, TValue>? Find(TKey key, out int place)
    {
        var node = this;
        while (node._children is { } children)
        {
            node = children[node.ChildFor(key)];
        }

        place = Order.Search(node.Keys, key);
        return place < 0 ? null : node;
    }

    /// <summary>The leaf that has the item with this many items before it.</summary>
    public MapNode<TKey, TValue> LeafAt(int rank)
    {
        var node = this;
        while (node._children is { } children)
        {
            var child = 0;
            while (rank >= children[child].Count)
            {
                rank -= children[child++].Count;
            }

            node = children[child];
        }

        return node;
    }

    public IEnumerable<MapNode<TKey, TValue>> Leaves() => _children?.SelectMany(child => child.Leaves()) ?? [this];

    /// <summary>The new root; the same object if the key already has an equal value.</summary>
    public MapNode<TKey, TValue> Set(TKey key, TValue value)
    {
        var root = Put(key, value);
        return root.Keys.Length <= MaxKeys ? root : root.Split();
    }

    /// <summary>Null if nothing is left; the same object if there is no such key.</summary>
    public MapNode<TKey, TValue>? Remove(TKey key)
    {
        if (_children is null)
        {
            var place = Order.Search(Keys, key);
            return place < 0 ? this : Count == 1 ? null : new(Without(Keys, place), Without(Values, place));
        }

        var child = ChildFor(key);
        if (_children[child].Remove(key) is { } rest)
        {
            return WithChild(child, rest);
        }

        return _children.Length == 2 ? _children[1 - child] : new(Without(Keys, Math.Max(0, child - 1)), Without(_children, child), Count - 1);
    }

    /// <summary>The result may have one key too many: the caller splits it.</summary>
    private MapNode<TKey, TValue> Put(TKey key, TValue value) => _children is null ? PutInLeaf(key, value) : PutInChild(_children, key, value);

    private MapNode<TKey, TValue> PutInLeaf(TKey key, TValue value)
    {
        var place = Order.Search(Keys, key);
        if (place < 0)
        {
            return new(Inserted(Keys, ~place, key), Inserted(Values, ~place, value));
        }

        return Order.AreEqual(Values[place], value)
            ? this
            : new(Order.AreEqual(Keys[place], key) ? Keys : Replaced(Keys, place, key), Replaced(Values, place, value));
    }

    private MapNode<TKey, TValue> PutInChild(MapNode<TKey, TValue>[] children, TKey key, TValue value)
    {
        var child = ChildFor(key);
        var changed = children[child].Put(key, value);
        if (changed.Keys.Length <= MaxKeys)
        {
            return WithChild(child, changed);
        }

        var halves = changed.Split();
        var more = Inserted(children, child, halves._children![0]);
        more[child + 1] = halves._children[1];
        return new(Inserted(Keys, child, halves.Keys[0]), more, Count + 1);
    }

    /// <summary>A branch whose two children are the halves of this node.</summary>
    private MapNode<TKey, TValue> Split()
    {
        const int Half = MaxKeys / 2;
        MapNode<TKey, TValue>[] halves = _children is null
            ? [new(Keys[..Half], Values[..Half]), new(Keys[Half..], Values[Half..])]
            : [Branch(Keys[..Half], _children[..(Half + 1)]), Branch(Keys[(Half + 1)..], _children[(Half + 1)..])];
        return new([Keys[Half]], halves, Count);

        static MapNode<TKey, TValue> Branch(TKey[] keys, MapNode<TKey, TValue>[] children) => new(keys, children, children.Sum(child => child.Count));
    }

    private int ChildFor(TKey key) => Order.Search(Keys, key) is var place && place < 0 ? ~place : place + 1;

    private MapNode<TKey, TValue> WithChild(int child, MapNode<TKey, TValue> changed) =>
        changed == _children![child] ? this : new(Keys, Replaced(_children, child, changed), Count - _children[child].Count + changed.Count);

    private static T[] Replaced<T>(T[] items, int place, T item)
    {
        var copy = new ReadOnlySpan<T>(items).ToArray();
        copy[place] = item;
        return copy;
    }

    private static T[] Inserted<T>(ReadOnlySpan<T> items, int place, T item) => [.. items[..place], item, .. items[place..]];

    private static T[] Without<T>(ReadOnlySpan<T> items, int place) => [.. items[..place], .. items[(place + 1)..]];
}
