using ActorLab.Console;
using Akka.Configuration;

namespace ActorLab.Applications;

/// <summary>The keys that Akka knows, going by its default settings.</summary>
internal static class AkkaKeys
{
    /// <summary>The reader chooses the names in these.</summary>
    private static readonly string[] OpenSections = ["akka.cluster.role.", "akka.coordinated-shutdown.phases."];

    /// <summary>Those of all modules that the bank uses. Only edited settings need them.</summary>
    public static Config Defaults => field ??= new Agent.FlatConfig(Akka.Cluster.Sharding.ClusterSharding.DefaultConfig())
        .WithFallback(Akka.Cluster.Tools.Singleton.ClusterSingleton.DefaultConfig())
        .WithFallback(Akka.Cluster.Tools.PublishSubscribe.DistributedPubSub.DefaultConfig())
        .WithFallback(Akka.DistributedData.DistributedData.DefaultConfig())
        .WithFallback(ConfigurationFactory.FromResource<Akka.Cluster.Cluster>("Akka.Cluster.Configuration.Cluster.conf"))
        .WithFallback(ConfigurationFactory.FromResource<Akka.Remote.RemoteSettings>("Akka.Remote.Configuration.Remote.conf"))
        .WithFallback(Akka.Persistence.Persistence.DefaultConfig())
        .WithFallback(ConfigurationFactory.Default());

    /// <summary>Sharding's replicator takes all the settings of Distributed Data.</summary>
    public static bool IsKnown(string path) => HasDefault(path) || HasDefault(path.Replace(".sharding.distributed-", ".distributed-"))
        || Array.Exists(OpenSections, section => path.StartsWith(section, StringComparison.Ordinal));

    /// <exception cref="BadInput">Akka has no such key.</exception>
    public static string DefaultOf(string path)
    {
        var value = Defaults.Root;
        foreach (var name in path.Split('.'))
        {
            value = value?.GetObject()?.GetKey(name);
        }

        return value?.IsObject() == false
            ? HoconSetting.TextOf(value)
            : throw new BadInput($"{Core.SafeText.Shorten(path, 100)} has no default. {Suggestion(path)}");
    }

    /// <summary>Looks among the neighbours of the first part that is unknown.</summary>
    public static string Suggestion(string path)
    {
        var section = Defaults.Root;
        foreach (var name in path.Split('.'))
        {
            if (section.GetObject()?.GetKey(name) is not { } inner)
            {
                var nearest = Suggest.Nearest(name, section.GetObject()?.Items.Keys.ToList() ?? []);
                return nearest is null ? "Akka's default settings have no such key." : $"Did you mean {nearest}?";
            }

            section = inner;
        }

        return "In Akka it is a section, and has no value of its own.";
    }

    private static bool HasDefault(string path) => Defaults.GetValue(path)?.IsObject() == false;
}
