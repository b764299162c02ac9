#if CLUSTER
namespace ActorLab.Cluster.Inspection;
#else
namespace ActorLab.Agent;
#endif

/// <summary>How a node names actors and times when it reports them to the lab.</summary>
public static class Reported
{
    /// <summary>How the name of a sharded entity begins.</summary>
    public const string Entity = "entity ";

    /// <summary>How the name of a cluster singleton begins.</summary>
    public const string Singleton = "singleton ";

    /// <summary>In microseconds since 1970.</summary>
    public static long Now => (DateTime.UtcNow - DateTime.UnixEpoch).Ticks / TimeSpan.TicksPerMicrosecond;
}
