using System.Collections;

namespace ActorLab.Core;

/// <summary>Goes through a map in the order of its keys.</summary>
public struct MapEnumerator<TKey, TValue> : IEnumerator<KeyValuePair<TKey, TValue>>
    where TKey : notnull
{
    private readonly MapNode<TKey, TValue>? _root;
    private MapNode<TKey, TValue>? _leaf;
    private int _place;
    private int _seen;

    internal MapEnumerator(MapNode<TKey, TValue>? root) => _root = root;

    public readonly KeyValuePair<TKey, TValue> Current => new(_leaf!.Keys[_place], _leaf.Values[_place]);

    readonly object IEnumerator.Current => Current;

    public bool MoveNext()
    {
        if (_root is null || _seen == _root.Count)
        {
            return false;
        }

        if (_leaf is null || ++_place == _leaf.Count)
        {
            (_leaf, _place) = (_root.LeafAt(_seen), 0);
        }

        _seen++;
        return true;
    }

    public void Reset() => (_leaf, _seen) = (null, 0);

    public readonly void Dispose()
    {
        // It holds nothing.
    }
}
