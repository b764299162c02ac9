using ActorLab.Core;

namespace ActorLab.Algorithms.KeyValue;

/// <summary>Applies a <see cref="KvCommand.Transact"/>: all of it, under one revision, or nothing.</summary>
internal static class KvTransaction
{
    /// <param name="state">The store before.</param>
    /// <param name="command">What to do.</param>
    /// <param name="revision">The store's next revision; 0 where versions are not kept.</param>
    public static (KvState State, KvReply Reply) Apply(KvState state, KvCommand.Transact command, long revision)
    {
        var bytes = 0;
        var (after, held, results) = Take(state, state, command.Compares, command.Then, command.Else, revision, ref bytes);
        return bytes > KvLimits.MostAnswerBytes
            ? (state, new KvReply.TooLarge(
                $"The answer would have more than {KvLimits.MostAnswerBytes} bytes: ask for fewer keys, or for keys or counts only."))
            : (after, new KvReply.Transacted(held, results, after.Revision));
    }

    /// <summary>Comparisons look at the store <paramref name="before"/> the whole transaction, steps at what those before them left.</summary>
    private static (KvState After, bool Held, Seq<KvResult> Results) Take(
        KvState before, KvState state, Seq<KvCompare> compares, Seq<KvStep> then, Seq<KvStep> otherwise, long revision, ref int bytes)
    {
        var held = true;
        foreach (var compare in compares)
        {
            held = held && Holds(before, compare);
        }

        var (after, results) = (state, Seq<KvResult>.Empty);
        foreach (var step in held ? then : otherwise)
        {
            if (bytes > KvLimits.MostAnswerBytes)
            {
                break; // nothing of it will count
            }

            (after, var result) = Take(before, after, step, revision, ref bytes);
            results = results.Add(result);
        }

        return (after, held, results);
    }

    private static bool Holds(KvState state, KvCompare compare)
    {
        var isEmpty = true;
        foreach (var key in Keys(state, compare.Range))
        {
            isEmpty = false;
            if (!Holds(compare, state.Values.Find(key), VersionOf(state, key)))
            {
                return false;
            }
        }

        return !isEmpty || Holds(compare, null, Never);
    }

    private static readonly KvVersion Never = new(0, 0, 0);

    private static bool Holds(KvCompare compare, string? value, KvVersion version)
    {
        if (compare.Aspect == KvAspect.Value)
        {
            return value is not null && Fits(string.CompareOrdinal(value, compare.Text), compare.Relation);
        }

        var number = compare.Aspect switch
        {
            KvAspect.Created => version.Created,
            KvAspect.Modified => version.Modified,
            _ => version.Writes,
        };
        return Fits(number.CompareTo(compare.Number), compare.Relation);
    }

    private static bool Fits(int order, KvRelation relation) => relation switch
    {
        KvRelation.Equal => order == 0,
        KvRelation.NotEqual => order != 0,
        KvRelation.Less => order < 0,
        _ => order > 0,
    };

    private static (KvState After, KvResult Result) Take(KvState before, KvState state, KvStep step, long revision, ref int bytes)
    {
        switch (step)
        {
            case KvStep.Read read:
                return (state, Read(state, read, ref bytes));
            case KvStep.Put put:
                var previous = put.Previous ? Item(state, put.Key, false, ref bytes) : null;
                return (state.With(put.Key, put.Value, revision), new KvResult.Written(previous));
            case KvStep.Delete delete:
                return Delete(state, delete, revision, ref bytes);
            case KvStep.Nested nested:
                var (after, held, results) = Take(before, state, nested.Compares, nested.Then, nested.Else, revision, ref bytes);
                return (after, new KvResult.Nested(held, results));
            default:
                throw new ArgumentException($"The store does not support {step.GetType().Name}.");
        }
    }

    private static KvResult.Items Read(KvState state, KvStep.Read read, ref int bytes)
    {
        var (found, count) = (Seq<KvItem>.Empty, 0);
        foreach (var key in Keys(state, read.Range))
        {
            count++;
            if (!read.CountOnly && (read.Limit == 0 || found.Count < read.Limit) && bytes <= KvLimits.MostAnswerBytes)
            {
                found = found.Add(Item(state, key, read.KeysOnly, ref bytes)!);
            }
        }

        return new KvResult.Items(found, count);
    }

    private static (KvState After, KvResult Result) Delete(KvState state, KvStep.Delete delete, long revision, ref int bytes)
    {
        var (after, count, previous) = (state, 0, Seq<KvItem>.Empty);
        foreach (var key in Keys(state, delete.Range))
        {
            count++;
            previous = delete.Previous && bytes <= KvLimits.MostAnswerBytes ? previous.Add(Item(state, key, false, ref bytes)!) : previous;
            after = after.Without(key, revision);
        }

        return (after, new KvResult.Removed(count, previous));
    }

    /// <summary>The keys of a range that are there.</summary>
    private static IEnumerable<string> Keys(KvState state, KvRange range)
    {
        if (range.Kind == KvRangeKind.One)
        {
            return state.Values.ContainsKey(range.From) ? [range.From] : [];
        }

        return From(state.Keys, range);

        static IEnumerable<string> From(Set<string> keys, KvRange range)
        {
            for (var i = keys.CountBefore(range.From); i < keys.Count && range.Contains(keys[i]); i++)
            {
                yield return keys[i];
            }
        }
    }

    private static KvItem? Item(KvState state, string key, bool keyOnly, ref int bytes)
    {
        if (state.Values.Find(key) is not { } value)
        {
            return null;
        }

        var version = VersionOf(state, key);
        var shown = keyOnly ? "" : value;
        bytes += ItemOverhead + KvLimits.BytesOf(key) + KvLimits.BytesOf(shown);
        return new KvItem(key, shown, version.Created, version.Modified, version.Writes);
    }

    /// <summary>Numbers and lengths of one item.</summary>
    private const int ItemOverhead = 40;

    private static KvVersion VersionOf(KvState state, string key) => state.Versions.Find(key) ?? Never;
}
