using Akka.Cluster.Sharding;
using Akka.Cluster.Tools.Singleton;
using Akka.Configuration;

namespace ActorLab.Cluster;

/// <summary>What a lab has to decide before its nodes start if it is to run sharded entities.</summary>
public static class ShardingSetup
{
    public const string Setting = "actorlab.sharding.enabled";

    /// <summary>The shared SQLite journal, in the lab's folder.</summary>
    public const string JournalFile = "entities.db";

    /// <exception cref="NodeRefusal">The setting is neither on nor off.</exception>
    public static bool IsOn(Config hocon) => hocon.GetString(Setting, "off") switch
    {
        "on" or "true" or "yes" => true,
        "off" or "false" or "no" => false,
        var other => throw new NodeRefusal($"The setting {Setting} is on or off, not \"{SafeText.Shorten(other ?? "", 40)}\"."),
    };

    /// <summary>Whether Akka's split-brain resolver is active, as it is with sharding unless a setting says otherwise.</summary>
    public static bool HasResolver(Config hocon) =>
        hocon.GetString("akka.cluster.downing-provider-class", "")?.Contains("SplitBrainResolver", StringComparison.Ordinal) == true;

    /// <summary>The lab's defaults with the resolver switched on, and with sharding's serializers, which other labs need not load.</summary>
    internal static Config Over(Config defaults) => ConfigurationFactory
        .ParseString("akka.cluster.downing-provider-class = \"Akka.Cluster.SBR.SplitBrainResolverProvider, Akka.Cluster\"")
        .WithFallback(defaults)
        .WithFallback(ClusterSharding.DefaultConfig())
        .WithFallback(ClusterSingleton.DefaultConfig());
}
