using System.Runtime.CompilerServices;

namespace ActorLab.Checking;

/// <summary>
/// A list that is precompiled with this assembly. A <see cref="List{T}"/> of structs starts as unoptimised code, and most histories
/// are judged before the runtime replaces it.
/// </summary>
/// <remarks>
/// The judge's own map, sort and readers of ordinary events exist for the same reason. <c>--opt-cross-module</c> would grow the
/// assemblies by half, and still miss sorting and JSON. Only innermost loops have <c>AggressiveOptimization</c>, since every process
/// compiles those again. <c>DOTNET_JitStdOutFile=jit.txt DOTNET_JitDisasmSummary=1</c> lists what is still compiled at run time.
/// </remarks>
internal sealed class PlainList<T>(int capacity = 16)
{
    private T[] _items = new T[capacity];

    public int Count { get; private set; }

    /// <summary>The item at an index below <see cref="Count"/>. The reference is valid until the list grows.</summary>
    public ref T this[int index] => ref _items[index];

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Add(T item)
    {
        if (Count == _items.Length)
        {
            _items = CopyOf(checked((Count * 2) + 1));
        }

        _items[Count++] = item;
    }

    /// <summary>Keeps the first items only.</summary>
    public void Truncate(int count) => Count = count;

    public ReadOnlySpan<T> Slice(int start, int length) => new(_items, start, length);

    public T[] ToArray() => CopyOf(Count);

    private T[] CopyOf(int length)
    {
        var copy = new T[length];
        Array.Copy(_items, copy, Count);
        return copy;
    }
}
