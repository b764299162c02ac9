using System.Diagnostics.CodeAnalysis;
using ActorLab.Agent;
using Akka.Configuration.Hocon;

namespace ActorLab.BrowserCluster;

/// <summary>Gives an actor system the page's lease and durable store, in place of any whose class is not the reader's own.</summary>
public static class StoreOverrides
{
    public const string Durable = "akka.cluster.distributed-data.durable";
    public const string DurableClass = "store-actor-class";
    public const string LeaseClass = "lease-class";

    /// <summary>The value of such a key is the path of a lease's section.</summary>
    private static readonly string[] LeaseKeys = ["lease-implementation", "use-lease"];

    /// <param name="hocon">Gets the overrides.</param>
    /// <param name="node">Has its own durable data.</param>
    /// <param name="isOwn">Whether a name is that of a class of the reader's code.</param>
    [DynamicDependency(DynamicallyAccessedMemberTypes.All, typeof(FileDurableStore))] // Akka creates it by reflection
    public static void Apply(SettingOverrides hocon, string node, Func<string, bool> isOwn)
    {
        foreach (var path in hocon.Sections().SelectMany(pair => LeasesIn(pair.Path, pair.Section)).Distinct())
        {
            Replace(path, LeaseClass, typeof(SharedLease));
        }

        // Sharding's replicator falls back on the section of Distributed Data.
        var stores = hocon.Sections().Where(pair => pair.Section.GetKey(DurableClass) is not null).Select(pair => pair.Path);
        foreach (var path in stores.Prepend(Durable).Distinct())
        {
            Replace(path, DurableClass, typeof(FileDurableStore));
        }

        // The store adds the names of the actor system and of the replicator.
        var folders = hocon.Sections().Select(pair => pair.Path).Where(path => path.EndsWith(".durable.lmdb", StringComparison.Ordinal));
        foreach (var path in folders.Prepend($"{Durable}.lmdb").Distinct())
        {
            hocon.SetText($"{path}.dir", RunStores.DurableFolderOf(node));
        }

        void Replace(string section, string key, Type type)
        {
            if (!isOwn(hocon.Own.GetString($"{section}.{key}", "") ?? ""))
            {
                hocon.SetText($"{section}.{key}", $"{type.FullName}, {type.Assembly.GetName().Name}");
            }
        }
    }

    /// <summary>Whether it can be written as a key without quotes.</summary>
    public static bool IsPlainPath(string path) =>
        path.Split('.').All(step => step != "" && step.All(letter => char.IsLetterOrDigit(letter) || letter is '-' or '_'));

    private static IEnumerable<string> LeasesIn(string path, HoconObject section)
    {
        var named = LeaseKeys.Select(key => SettingOverrides.TextAt(section, key)).Where(IsPlainPath);
        return SettingOverrides.TextAt(section, LeaseClass) == "" ? named : named.Append(path);
    }
}
