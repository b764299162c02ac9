namespace ActorLab.Core;

/// <summary>
/// Shrinks a failing list by halves: ddmin on complements, from Zeller and Hildebrandt, "Simplifying and Isolating Failure-Inducing
/// Input", 2002. It only says what to try next, so the caller may run the trials in any way, and stop at any time.
/// </summary>
public static class DeltaDebugging
{
    /// <summary>Offers ever smaller parts for removal, the last part first, until no single item can go.</summary>
    /// <param name="remaining">Reads the items of the smallest failing list so far.</param>
    /// <param name="atOnce">How many parts an attempt may offer. The result is the same for any number.</param>
    public static IEnumerable<Attempt<T>> Attempts<T>(Func<T[]> remaining, int atOnce = 1)
    {
        var parts = 1;
        while (remaining() is { Length: > 0 } items)
        {
            parts = Math.Min(parts, items.Length);
            var hasShrunk = false;
            for (var last = parts - 1; last >= 0;)
            {
                var offered = Enumerable.Range(0, Math.Min(atOnce, last + 1)).Select(back => PartOf(items, last - back, parts));
                var attempt = new Attempt<T>([.. offered]);
                yield return attempt;
                hasShrunk |= attempt.Removed is not null;
                last -= attempt.Removed is { } index ? index + 1 : attempt.Parts.Count;
            }

            if (!hasShrunk && parts == items.Length)
            {
                yield break;
            }

            parts = hasShrunk ? Math.Max(parts - 1, 1) : parts * 2;
        }
    }

    private static T[] PartOf<T>(T[] items, int part, int parts) =>
        items[(int)((long)items.Length * part / parts)..(int)((long)items.Length * (part + 1) / parts)];

    /// <summary>Parts to leave out, each in a trial of its own.</summary>
    public sealed class Attempt<T>(IReadOnlyList<T[]> parts)
    {
        public IReadOnlyList<T[]> Parts => parts;

        /// <summary>Set by the caller: the index of the first part without which the list still fails; null if there is none.</summary>
        public int? Removed { get; set; }
    }
}
