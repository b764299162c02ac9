using ActorLab.Console;
using Akka.Configuration;

namespace ActorLab.Applications;

/// <summary>The keys that Akka knows, going by its default settings.</summary>
internal static class AkkaKeys
{
    private const string Phases = "akka.coordinated-shutdown.phases.";

    /// <summary>The reader chooses the names of the entries in these sections. Each entry can have these keys.</summary>
    private static readonly (string Section, List<string> Keys)[] OpenSections =
        [("akka.cluster.role.", ["min-nr-of-members"]), (Phases, ["timeout", "recover", "depends-on"])];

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
        || (EntryIn(path) is var (_, key, keys) && keys.Contains(key) && MisspeltPhase(path) is null);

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
        if (EntryIn(path) is var (_, key, keys))
        {
            var meant = MisspeltPhase(path) ?? Suggest.Nearest(key, keys);
            return meant is null ? $"Such a section has only {string.Join(", ", keys)}." : $"Did you mean {meant}?";
        }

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

    /// <returns>Null unless the path lies in one of the <see cref="OpenSections"/>.</returns>
    private static (string Name, string Key, List<string> Keys)? EntryIn(string path)
    {
        foreach (var (section, keys) in OpenSections)
        {
            if (path.StartsWith(section, StringComparison.Ordinal) && path.LastIndexOf('.') is var dot && dot >= section.Length)
            {
                return (path[section.Length..dot], path[(dot + 1)..], keys);
            }
        }

        return null;
    }

    /// <summary>A phase of one's own is allowed, but one that differs from Akka's by a slip of the keyboard was hardly meant.</summary>
    private static string? MisspeltPhase(string path)
    {
        if (!path.StartsWith(Phases, StringComparison.Ordinal) || EntryIn(path) is not (var name, not "depends-on", _))
        {
            return null;
        }

        var known = Defaults.GetValue(Phases.TrimEnd('.')).GetObject().Items.Keys.ToList();
        return !known.Contains(name) && Suggest.Nearest(name, known) is { } near && Math.Abs(near.Length - name.Length) <= 1 ? near : null;
    }

    private static bool HasDefault(string path) => Defaults.GetValue(path)?.IsObject() == false;
}
