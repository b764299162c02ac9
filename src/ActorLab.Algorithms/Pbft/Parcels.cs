using ActorLab.Core;

namespace ActorLab.Algorithms.Pbft;

/// <summary>Keeps messages that carry many requests or results well below the size of a frame.</summary>
internal static class Parcels
{
    /// <summary>A single item may be larger.</summary>
    public const int MaxBytes = 256 * 1_024;

    /// <summary>Cuts items into runs of at most <paramref name="maxItems"/> and <see cref="MaxBytes"/>.</summary>
    public static IEnumerable<Seq<T>> Of<T>(Seq<T> items, int maxItems, Func<T, int> sizeOf)
    {
        while (!items.IsEmpty)
        {
            var bytes = 0L;
            var count = Math.Max(1, items.Take(maxItems).TakeWhile(one => (bytes += sizeOf(one)) <= MaxBytes).Count());
            yield return items.Take(count);
            items = items.Skip(count);
        }
    }
}
