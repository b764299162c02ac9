using ActorLab.Console;
using Akka.Configuration;
using Akka.Configuration.Hocon;

namespace ActorLab.Inspection;

/// <summary>The keys that Akka knows, going by its default settings.</summary>
public static class AkkaKeys
{
    private const string Phases = "akka.coordinated-shutdown.phases.";

    /// <summary>The reader chooses the names of the entries in these sections. Each entry can have these keys.</summary>
    private static readonly (string Section, List<string> Keys)[] OpenSections =
        [("akka.cluster.role.", ["min-nr-of-members"]), (Phases, ["timeout", "recover", "depends-on"])];

    /// <summary>Those of Akka.Cluster and the modules that build on it. Only edited settings need them.</summary>
    public static Config Defaults => field ??= new Agent.FlatConfig(Akka.Cluster.Sharding.ClusterSharding.DefaultConfig())
        .WithFallback(Akka.Cluster.Tools.Singleton.ClusterSingleton.DefaultConfig())
        .WithFallback(Akka.Cluster.Tools.PublishSubscribe.DistributedPubSub.DefaultConfig())
        .WithFallback(Akka.DistributedData.DistributedData.DefaultConfig())
        .WithFallback(ConfigurationFactory.FromResource<Akka.Cluster.Cluster>("Akka.Cluster.Configuration.Cluster.conf"))
        .WithFallback(ConfigurationFactory.FromResource<Akka.Remote.RemoteSettings>("Akka.Remote.Configuration.Remote.conf"))
        .WithFallback(Akka.Persistence.Persistence.DefaultConfig())
        .WithFallback(Akka.Coordination.LeaseProvider.DefaultConfig())
        .WithFallback(ConfigurationFactory.Default());

    private static ILookup<string, string[]> PathsByName => field ??= PathsIn(Defaults.Root, []).ToLookup(path => path[^1]);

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

    /// <summary>A sentence about a path that Akka does not know.</summary>
    public static string Suggestion(string path)
    {
        if (Meant(path) is { } meant)
        {
            return $"Did you mean {meant}?";
        }

        if (EntryIn(path) is var (_, _, keys))
        {
            return $"Such a section has only {string.Join(", ", keys)}.";
        }

        return Defaults.HasPath(path)
            ? "In Akka it is a section, and has no value of its own."
            : "Akka's default settings have no such key.";
    }

    /// <summary>The right spelling of the part that is misspelt, or the whole path of a key that stands in the wrong section.</summary>
    /// <returns>Null if Akka has no such key either.</returns>
    public static string? Meant(string path)
    {
        if (EntryIn(path) is var (_, key, keys))
        {
            return MisspeltPhase(path) ?? Suggest.Nearest(key, keys);
        }

        var steps = path.Split('.');
        var section = Defaults.Root;
        foreach (var (index, name) in steps.Index())
        {
            if (section.GetObject()?.GetKey(name) is not { } inner)
            {
                var nearest = Suggest.Nearest(name, section.GetObject()?.Items.Keys.ToList() ?? []);
                var corrected = string.Join('.', [.. steps[..index], nearest, .. steps[(index + 1)..]]);
                return nearest is not null && IsKnown(corrected) ? nearest : Moved(steps);
            }

            section = inner;
        }

        return null;
    }

    /// <summary>Of the keys with the same name, the one whose path has the most sections in common, and the fewest others.</summary>
    private static string? Moved(string[] steps)
    {
        if (steps is ["akka", "cluster", var role, "min-nr-of-members"] && !Defaults.HasPath($"akka.cluster.{role}"))
        {
            return $"akka.cluster.role.{role}.min-nr-of-members";
        }

        var namesakes = PathsByName[steps[^1]].ToList();
        return namesakes.Where(known => namesakes.Count == 1 || known.Intersect(steps).Count() > 2)
            .OrderByDescending(known => known.Intersect(steps).Count()).ThenBy(known => known.Length)
            .Select(known => string.Join('.', known)).FirstOrDefault();
    }

    private static IEnumerable<string[]> PathsIn(HoconValue value, string[] path) =>
        value.GetObject()?.Items.SelectMany(item => PathsIn(item.Value, [.. path, item.Key])) ?? [path];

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
