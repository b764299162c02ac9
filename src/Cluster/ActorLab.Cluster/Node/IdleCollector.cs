namespace ActorLab.Cluster;

/// <summary>
/// Collects garbage while a node has little to do. Its generations are sized for full load, so heartbeats alone would fill some 50 MB
/// before .NET collected any, and under a light load old trace events would pile up for hours.
/// </summary>
internal static class IdleCollector
{
    /// <summary>More than this between two looks is heavy load, which a pause would only disturb.</summary>
    private const long MaxIdleBytes = 128 << 20;

    /// <summary>Once the heap has grown by this much, or by an eighth, the old generation is collected too, in the background.</summary>
    private const long MinGrowth = 4 << 20;

    private static readonly TimeSpan LookEach = TimeSpan.FromSeconds(15);

    public static IDisposable Start()
    {
        var allocated = 0L;
        return new System.Threading.Timer(_ => Look(), null, LookEach, LookEach);

        void Look()
        {
            (var before, allocated) = (allocated, GC.GetTotalAllocatedBytes());
            if (allocated - before > MaxIdleBytes)
            {
                return;
            }

            GC.Collect(0);
            var live = GC.GetGCMemoryInfo(GCKind.Background).PromotedBytes;
            if (GC.GetTotalMemory(forceFullCollection: false) > live + Math.Max(MinGrowth, live / 8))
            {
                GC.Collect(2, GCCollectionMode.Forced, blocking: false);
            }
        }
    }
}
