using System.Collections;
using System.Runtime.CompilerServices;

namespace ActorLab.Core;

/// <summary>
/// The order of sorted collections: ordinal for strings, natural for what compares itself, item by item for tuples.
/// </summary>
internal static class Order<T>
{
    public static readonly IComparer<T> Ordinal =
        typeof(T) == typeof(string) ? (IComparer<T>)StringComparer.Ordinal
        : typeof(T).IsValueType && typeof(ITuple).IsAssignableFrom(typeof(T)) ? new TupleOrder<T>()
        : typeof(IComparable<T>).IsAssignableFrom(typeof(T)) || typeof(T).IsEnum ? Comparer<T>.Default
        : throw new NotSupportedException(
            $"{typeof(T)} has no order, so it cannot be a Set element or a Map key: "
            + $"let it implement IComparable<{typeof(T).Name}>.");

    private static readonly bool IsNatural = typeof(T).IsValueType && Ordinal is not TupleOrder<T>;

    /// <summary>The same order, where the compiler at run time can see through to what compares.</summary>
    public static int Compare(T left, T right) =>
        IsNatural ? Comparer<T>.Default.Compare(left, right) : Ordinal.Compare(left, right);
}

/// <summary>
/// The comparisons in the inner loops of collections. All reference types share one compiled copy of generic code, in which fetching a
/// comparer costs more than using it, so these avoid comparers where they can.
/// </summary>
internal static class Order
{
    public static bool AreEqual<T>(T left, T right) =>
        typeof(T).IsValueType ? EqualityComparer<T>.Default.Equals(left, right) : Equals(left, right);

    /// <summary>The place of an item among the keys of a map's node; if it is missing, the complement of the place that it would have.</summary>
    public static int Search<T>(T[] sorted, T item)
    {
        if (typeof(T) == typeof(long))
        {
            // A node has few keys, and counting them takes none of the unpredictable branches of a binary search.
            var (below, number) = (0, (long)(object)item!);
            foreach (var key in sorted)
            {
                below += (long)(object)key! < number ? 1 : 0;
            }

            return below < sorted.Length && (long)(object)sorted[below]! == number ? below : ~below;
        }

        if (typeof(T) == typeof(NodeId))
        {
            // Equal names are nearly always the same object.
            for (var i = 0; i < sorted.Length; i++)
            {
                if (ReferenceEquals(((NodeId)(object)sorted[i]!).Name, ((NodeId)(object)item!).Name))
                {
                    return i;
                }
            }
        }

        var (low, high) = (0, sorted.Length);
        while (low < high)
        {
            var middle = (low + high) >>> 1;
            var order = typeof(T) == typeof(string)
                ? string.CompareOrdinal(sorted[middle] as string, item as string)
                : Order<T>.Compare(sorted[middle], item);
            if (order == 0)
            {
                return middle;
            }

            (low, high) = order < 0 ? (middle + 1, high) : (low, middle);
        }

        return ~low;
    }
}

/// <summary>Tuples by their items. Their own order follows the culture of the process where an item is a string.</summary>
internal sealed class TupleOrder<T> : IComparer<T>
{
    private readonly IComparer[] _items = [.. typeof(T).GetGenericArguments().Select(item =>
        (IComparer)typeof(Order<>).MakeGenericType(item).GetField(nameof(Order<int>.Ordinal))!.GetValue(null)!)];

    public int Compare(T? x, T? y)
    {
        var (left, right) = ((ITuple)x!, (ITuple)y!);
        for (var i = 0; i < _items.Length; i++)
        {
            if (_items[i].Compare(left[i], right[i]) is var order and not 0)
            {
                return order;
            }
        }

        return 0;
    }
}
