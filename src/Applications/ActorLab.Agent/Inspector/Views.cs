#if CLUSTER
namespace ActorLab.Cluster.Inspection;
#else
namespace ActorLab.Agent;
#endif

/// <summary>Helpers for making the parts of a snapshot.</summary>
public static class Views
{
    /// <summary>The earlier array if nothing has changed. A browser keeps thousands of snapshots, which then share it.</summary>
    public static T[] Reuse<T>(T[]? earlier, List<T> items)
        where T : class
    {
        if (earlier?.Length != items.Count)
        {
            return [.. items];
        }

        for (var i = 0; i < earlier.Length; i++)
        {
            if (!earlier[i].Equals(items[i]))
            {
                return [.. items];
            }
        }

        return earlier;
    }

    /// <summary>Puts <c>n2</c> before <c>n10</c>.</summary>
    public static int CompareNames(string a, string b) => a.Length == b.Length ? string.CompareOrdinal(a, b) : a.Length - b.Length;

    public static long MillisUntil(DateTime deadline) => Math.Max(0, (long)(deadline - DateTime.UtcNow).TotalMilliseconds);
}
