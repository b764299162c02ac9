using System.Collections;
using System.Runtime.CompilerServices;
using MemoryPack;

namespace ActorLab.Core;

/// <summary>
/// An immutable list with value equality, safe to share between threads. The default value is empty. Slicing never copies, and appending
/// usually does not, because versions share a buffer; a version that does not end where the buffer's used part ends copies its items on its
/// first append.
/// </summary>
[MemoryPackable(GenerateType.NoGenerate)]
[CollectionBuilder(typeof(Seq), nameof(Seq.Of))]
public readonly partial struct Seq<T> : IReadOnlyList<T>, IEquatable<Seq<T>>, IMemoryPackFormatterRegister
{
    private readonly object? _buffer; // a T[] that is full, or a SeqBuffer around one with room to grow
    private readonly int _start;

    /// <summary>Takes over the array: the caller may not change it later.</summary>
    public Seq(T[] items)
        : this(items, 0, items.Length)
    {
    }

    private Seq(object? buffer, int start, int count)
    {
        _buffer = count == 0 ? null : buffer;
        _start = count == 0 ? 0 : start;
        Count = count;
    }

    public static Seq<T> Empty => default;

    public int Count { get; }

    public bool IsEmpty => Count == 0;

    public T Last => this[^1];

    public T this[int index] => (uint)index < (uint)Count ? Items[_start + index] : throw Seq.OutOfRange(index, Count);

    /// <summary>The items as a span, without copying them.</summary>
    public ReadOnlySpan<T> Span => _buffer is null ? [] : new ReadOnlySpan<T>(Items, _start, Count);

    private T[] Items => Unsafe.As<T[]>(_buffer is SeqBuffer growing ? growing.Items : _buffer)!;

    /// <summary>Returns <paramref name="count"/> items starting at index <paramref name="start"/>, without copying them.</summary>
    /// <exception cref="ArgumentOutOfRangeException">An argument is negative, or the range extends past the end.</exception>
    public Seq<T> Slice(int start, int count)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(start);
        ArgumentOutOfRangeException.ThrowIfNegative(count);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(start, Count - count);
        return new Seq<T>(_buffer, _start + start, count);
    }

    public Seq<T> Take(int count) => Slice(0, Math.Min(count, Count));

    public Seq<T> Skip(int count) => Slice(Math.Min(count, Count), Count - Math.Min(count, Count));

    public Seq<T> Add(T item) => IsEmpty ? new Seq<T>([item]) : AddRange(new ReadOnlySpan<T>(in item));

    public Seq<T> AddRange(Seq<T> items) => IsEmpty ? items : AddRange(items.Span);

    [OverloadResolutionPriority(1)]
    public Seq<T> AddRange(ReadOnlySpan<T> items)
    {
        if (items.IsEmpty)
        {
            return this;
        }

        var end = _start + Count;
        if (_buffer is SeqBuffer growing && growing.Claim(end, items.Length))
        {
            items.CopyTo(Items.AsSpan(end));
            return new Seq<T>(_buffer, _start, Count + items.Length);
        }

        if (IsFollowedBy(items))
        {
            return new Seq<T>(_buffer, _start, Count + items.Length);
        }

        var copy = new T[Math.Max(4, Count + items.Length + (Count / 2))];
        Span.CopyTo(copy);
        items.CopyTo(copy.AsSpan(Count));
        return new Seq<T>(new SeqBuffer(copy, Count + items.Length), 0, Count + items.Length);
    }

    /// <summary>Returns a copy of the sequence with one item replaced. It takes O(n) time.</summary>
    public Seq<T> SetItem(int index, T item)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(index, Count);
        var copy = Span.ToArray();
        copy[index] = item;
        return new Seq<T>(copy);
    }

    /// <summary>
    /// Whether it is the other one with something behind it, and is known to be: two windows on one buffer. False says nothing.
    /// </summary>
    public bool Extends(Seq<T> other) =>
        other.IsEmpty || (other.Count <= Count && ReferenceEquals(_buffer, other._buffer) && _start == other._start);

    public bool Equals(Seq<T> other)
    {
        if (Count != other.Count)
        {
            return false;
        }

        if (ReferenceEquals(_buffer, other._buffer) && _start == other._start)
        {
            return true;
        }

        var mine = Span;
        var theirs = other.Span;
        for (var i = 0; i < mine.Length; i++)
        {
            if (!Order.AreEqual(mine[i], theirs[i]))
            {
                return false;
            }
        }

        return true;
    }

    public override bool Equals(object? obj) => obj is Seq<T> other && Equals(other);

    public override int GetHashCode()
    {
        var hash = new HashCode();
        foreach (var item in Span)
        {
            hash.Add(item);
        }

        return hash.ToHashCode();
    }

    public override string ToString() => $"[{string.Join(", ", this)}]";

    /// <summary>Returns an enumerator that does not allocate.</summary>
    public Enumerator GetEnumerator() => new(this);

    IEnumerator<T> IEnumerable<T>.GetEnumerator() => GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    public static bool operator ==(Seq<T> left, Seq<T> right) => left.Equals(right);

    public static bool operator !=(Seq<T> left, Seq<T> right) => !left.Equals(right);

    static void IMemoryPackFormatterRegister.RegisterFormatter() =>
        MemoryPackFormatterProvider.Register(new SeqFormatter<T>());

    /// <summary>
    /// Whether another version has already appended these very objects, as when a host repeats a turn. A slot is written only
    /// once, but a null in it may just mean "not yet".
    /// </summary>
    private bool IsFollowedBy(ReadOnlySpan<T> items)
    {
        var end = _start + Count;
        var same = !typeof(T).IsValueType && _buffer is not null && Items.Length - end >= items.Length;
        for (var i = 0; same && i < items.Length; i++)
        {
            same = items[i] is not null && ReferenceEquals(Items[end + i], items[i]);
        }

        return same;
    }

    /// <summary>Enumerates the items of a sequence in order.</summary>
    public struct Enumerator : IEnumerator<T>
    {
        private readonly Seq<T> _items;
        private int _index;

        internal Enumerator(Seq<T> items) => (_items, _index) = (items, -1);

        public readonly T Current => _items[_index];

        readonly object? IEnumerator.Current => Current;

        public bool MoveNext() => ++_index < _items.Count;

        public void Reset() => _index = -1;

        public readonly void Dispose()
        {
            // It holds nothing.
        }
    }
}

/// <summary>An array that versions of a sequence share, and how much of it they have used.</summary>
internal sealed class SeqBuffer(Array items, int used)
{
    private int _used = used;

    public Array Items => items;

    /// <summary>Reserves room after <paramref name="end"/>, unless another version has, or there is none.</summary>
    public bool Claim(int end, int count) =>
        items.Length - end >= count && Interlocked.CompareExchange(ref _used, end + count, end) == end;
}

/// <summary>Factory methods for <see cref="Seq{T}"/>.</summary>
public static class Seq
{
    public static Seq<T> Of<T>(params ReadOnlySpan<T> items) => new(items.ToArray());

    public static Seq<T> ToSeq<T>(this IEnumerable<T> items) => items is Seq<T> seq ? seq : new Seq<T>(items.ToArray());

    internal static ArgumentOutOfRangeException OutOfRange(int index, int count) => new(nameof(index), index, $"The sequence has {count} items.");
}

internal sealed class SeqFormatter<T> : MemoryPackFormatter<Seq<T>>
{
    public override void Serialize<TBufferWriter>(ref MemoryPackWriter<TBufferWriter> writer, scoped ref Seq<T> value)
    {
        writer.WriteSpan(value.Span!);
    }

    public override void Deserialize(ref MemoryPackReader reader, scoped ref Seq<T> value)
    {
        value = reader.ReadArray<T>() is { } items ? new Seq<T>(items!) : default;
    }
}
