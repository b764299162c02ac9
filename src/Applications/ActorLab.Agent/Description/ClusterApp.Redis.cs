namespace ActorLab.Agent;

// What a description says of its Redis.
public abstract partial class ClusterApp
{
    private RedisUse _redis;

    /// <summary>
    /// Gives every simulated run a Redis of its own, which starts empty, and returns its <c>host:port</c>. A connection to any other Redis
    /// leads there too.
    /// </summary>
    /// <param name="keepsAllWrites">Whether your real server never loses a write, so that default storms have no failover.</param>
    protected string Redis(bool keepsAllWrites = false)
    {
        _redis = keepsAllWrites || _redis == RedisUse.KeepsAllWrites ? RedisUse.KeepsAllWrites : RedisUse.Replicated;
        return $"{RedisAddress.Host}:{RedisAddress.Port}";
    }
}
