using ActorLab.Core;
using Akka.Cluster;
using Akka.Cluster.SBR;
using Akka.Cluster.Sharding;
using Akka.Cluster.Tools.PublishSubscribe;
using Akka.Cluster.Tools.Singleton;
using Akka.Configuration;
using Akka.DistributedData;
using Akka.Remote;

namespace ActorLab.Inspection;

/// <summary>Has Akka read the values before a node starts, so that its refusal gets a line.</summary>
public static class SettingValues
{
    /// <param name="settings">Of one node.</param>
    /// <param name="leaseless">What to call an application that has no lease for <c>lease-majority</c>; null if it has one.</param>
    /// <exception cref="Console.BadInput">Akka refuses one of them.</exception>
    public static void Require(List<HoconSetting> settings, string? leaseless = null)
    {
        if (RefusalOf(settings, leaseless) is not { } refusal)
        {
            return;
        }

        // Akka seldom names the key. It is the one with which this refusal begins.
        var accepted = 0;
        var refused = settings.Count;
        while (refused - accepted > 1)
        {
            var middle = (accepted + refused) / 2;
            if (RefusalOf(settings[..middle], leaseless) == refusal)
            {
                refused = middle;
            }
            else
            {
                accepted = middle;
            }
        }

        var wrong = settings[refused - 1];
        var shown = SafeText.Shorten($"{wrong.Path.Split('.')[^1]} = {wrong.Value}", 100);
        throw HoconText.Mistake(wrong.Line, $"{shown} cannot be used ({SafeText.Shorten(refusal, 250).TrimEnd('.')})");
    }

    private static string? RefusalOf(List<HoconSetting> settings, string? leaseless)
    {
        try
        {
            Read(new Agent.FlatConfig(HoconSetting.ToConfig(settings).WithFallback(AkkaKeys.Defaults)), leaseless);
            return null;
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            return error.GetBaseException().Message.Split('\n')[0];
        }
    }

    private static void Read(Config config, string? leaseless)
    {
        var section = config.GetConfig("akka.cluster");
        var cluster = new ClusterSettings(config, systemName: "any");
        if (cluster.GossipInterval <= TimeSpan.Zero || cluster.HeartbeatInterval <= TimeSpan.Zero)
        {
            throw new ConfigurationException("an interval must be longer than 0");
        }

        _ = new Akka.Actor.Settings(null, config);
        _ = new RemoteSettings(config);
        _ = new PhiAccrualFailureDetector(cluster.FailureDetectorConfig, null);
        _ = ClusterShardingSettings.Create(section.GetConfig("sharding"), section.GetConfig("singleton"));
        _ = ClusterSingletonProxySettings.Create(section.GetConfig("singleton-proxy"), false);
        _ = ReplicatorSettings.Create(section.GetConfig("distributed-data"));
        _ = DistributedPubSubSettings.Create(section.GetConfig("pub-sub"));
        if (cluster.DowningProviderType == typeof(SplitBrainResolverProvider))
        {
            ReadResolver(config, leaseless);
        }
    }

    private static void ReadResolver(Config config, string? leaseless)
    {
        var resolver = new SplitBrainResolverSettings(config);
        switch (resolver.DowningStrategy)
        {
            case SplitBrainResolverSettings.StaticQuorumName
                when config.GetString("akka.cluster.split-brain-resolver.static-quorum.quorum-size") == "undefined":
                throw new ConfigurationException("it needs static-quorum.quorum-size");
            case SplitBrainResolverSettings.StaticQuorumName:
                _ = resolver.StaticQuorumSettings;
                break;
            case SplitBrainResolverSettings.KeepOldestName:
                _ = resolver.KeepOldestSettings;
                break;
            case SplitBrainResolverSettings.LeaseMajorityName when leaseless is not null:
                throw new ConfigurationException($"it needs a lease outside the cluster, which {leaseless} does not have");
            case SplitBrainResolverSettings.LeaseMajorityName
                when string.IsNullOrEmpty(config.GetString("akka.cluster.split-brain-resolver.lease-majority.lease-implementation")):
                throw new ConfigurationException("it needs lease-majority.lease-implementation, the name of a section");
            case SplitBrainResolverSettings.LeaseMajorityName:
                _ = resolver.LeaseMajoritySettings;
                break;
            default:
                break; // The others have no settings that can be wrong.
        }
    }
}
