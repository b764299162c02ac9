namespace ActorLab.Cluster;

/// <summary>
/// Collects young garbage while a node is at rest. The young generation is sized for load, so heartbeats alone would fill some 50 MB
/// before .NET collected any.
/// </summary>
internal static class IdleCollector
{
    /// <summary>More than this between two looks is load, which a pause would only disturb.</summary>
    private const long MaxIdleBytes = 16 << 20;

    private static readonly TimeSpan LookEach = TimeSpan.FromSeconds(15);

    public static IDisposable Start()
    {
        var allocated = 0L;
        return new System.Threading.Timer(_ => Look(), null, LookEach, LookEach);

        void Look()
        {
            (var before, allocated) = (allocated, GC.GetTotalAllocatedBytes());
            if (allocated - before <= MaxIdleBytes)
            {
                GC.Collect(0);
            }
        }
    }
}
