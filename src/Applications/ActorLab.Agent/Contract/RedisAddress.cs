namespace ActorLab.Agent;

/// <summary>Where the private Redis of a simulated run listens.</summary>
public static class RedisAddress
{
    public const string Host = "redis.lab";
    public const int Port = 6379, TlsPort = 6380;

    /// <summary>Whether a <c>host:port</c> has a port of Redis.</summary>
    public static bool IsUsual(string address) =>
        address.EndsWith($":{Port}", StringComparison.Ordinal) || address.EndsWith($":{TlsPort}", StringComparison.Ordinal);
}

/// <summary>Whether an application gets the private Redis, and what storms may do to it.</summary>
public enum RedisUse
{
    None,
    Replicated,
    KeepsAllWrites,
}
