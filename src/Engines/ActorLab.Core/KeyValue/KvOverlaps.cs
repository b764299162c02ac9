using ActorLab.Core;

namespace ActorLab.Algorithms.KeyValue;

/// <summary>
/// Finds keys that one transaction would write twice: under one revision, the two could not be told apart. As in etcd, a deletion of all
/// keys from one on does not count, so that one transaction can clear the store and fill it.
/// </summary>
public static class KvOverlaps
{
    /// <summary>Whether a key is put twice, or both put and deleted. Of a transaction within, only one list is taken.</summary>
    public static bool AreIn(Seq<KvStep> steps) =>
        steps.Count > 0 && (steps.Count > 1 || steps[0] is KvStep.Nested) && Find(steps) is null; // most have one step: no garbage then

    /// <returns>What the steps put and delete; null when they overlap.</returns>
    private static (Set<string> Puts, Seq<KvRange> Deletes)? Find(Seq<KvStep> steps)
    {
        Set<string> puts = default;
        Seq<KvRange> deletes = [.. steps.OfType<KvStep.Delete>().Select(step => step.Range).Where(range => range.Kind != KvRangeKind.Onwards)];
        foreach (var nested in steps.OfType<KvStep.Nested>())
        {
            if (Find(nested.Then) is not { } then || Find(nested.Else) is not { } otherwise)
            {
                return null;
            }

            var inner = then.Puts.Union(otherwise.Puts);
            if (inner.Any(key => puts.Contains(key) || IsIn(deletes, key)))
            {
                return null;
            }

            puts = puts.Union(inner);
            deletes = [.. deletes, .. then.Deletes, .. otherwise.Deletes];
        }

        foreach (var put in steps.OfType<KvStep.Put>())
        {
            if (puts.Contains(put.Key) || IsIn(deletes, put.Key))
            {
                return null;
            }

            puts = puts.Add(put.Key);
        }

        return (puts, deletes);
    }

    private static bool IsIn(Seq<KvRange> ranges, string key) => ranges.Any(range => range.Contains(key));
}
