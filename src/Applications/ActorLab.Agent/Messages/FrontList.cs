using System.Collections;

namespace ActorLab.Agent;

/// <summary>
/// A list from which items mostly leave at the front, as a mailbox's do. A removal moves the items before its place, and not those after
/// it, so taking the first costs the same at any length.
/// </summary>
public sealed class FrontList<T> : IReadOnlyList<T>
    where T : class
{
    private T?[] _items = [];
    private int _start;

    public int Count { get; private set; }

    /// <summary>Null if it is empty.</summary>
    public T? First => Count == 0 ? null : _items[_start];

    public T this[int index] => (uint)index < (uint)Count ? _items[_start + index]! : throw new ArgumentOutOfRangeException(nameof(index));

    public void Add(T item)
    {
        if (_start + Count == _items.Length)
        {
            _items = Copied(2 * (Count + 1));
            _start = 0;
        }

        _items[_start + Count++] = item;
    }

    public T RemoveFirst()
    {
        var first = _items[_start]!;
        _items[_start] = null;
        _start = --Count == 0 ? 0 : _start + 1;
        return first;
    }

    /// <returns>The first item that matches; null if none does.</returns>
    public T? Remove(Func<T, bool> matches)
    {
        for (var index = _start; index < _start + Count; index++)
        {
            if (_items[index] is { } item && matches(item))
            {
                Array.Copy(_items, _start, _items, _start + 1, index - _start);
                _items[_start] = item;
                return RemoveFirst();
            }
        }

        return null;
    }

    /// <returns>Whether it was the last item.</returns>
    public bool RemoveIfLast(T item)
    {
        if (Count == 0 || _items[_start + Count - 1] != item)
        {
            return false;
        }

        _items[_start + --Count] = null;
        return true;
    }

    public void Clear()
    {
        _items = [];
        _start = 0;
        Count = 0;
    }

    public FrontList<T> Copy() => new() { _items = Count == 0 ? [] : Copied(Count), Count = Count };

    public IEnumerator<T> GetEnumerator() => new ArraySegment<T>(_items!, _start, Count).GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    private T?[] Copied(int capacity)
    {
        var copy = new T?[capacity];
        Array.Copy(_items, _start, copy, 0, Count);
        return copy;
    }
}
