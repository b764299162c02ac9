using static ActorLab.Agent.SettingOverrides;

namespace ActorLab.Agent;

/// <summary>Moves local snapshots and durable Distributed Data into the node's folder. What was apart stays apart.</summary>
/// <param name="stores">Has the folder.</param>
/// <param name="isNode">Whether this is the actor system that the lab knows as the node.</param>
internal sealed class FolderOverrides(LabStores stores, bool isNode)
{
    /// <summary>These have defaults, so they write even if the program's settings do not mention them.</summary>
    private static readonly Dictionary<string, string> Usual = new()
    {
        ["akka.persistence.snapshot-store.local"] = "snapshots",
        ["akka.cluster.distributed-data.durable.lmdb"] = "ddata",
        ["akka.cluster.sharding.distributed-data.durable.lmdb"] = "sharding",
    };

    public void RedirectAll(SettingOverrides hocon)
    {
        var durable = hocon.Sections().Select(one => one.Path).Where(path => path.EndsWith(".durable.lmdb", StringComparison.Ordinal));
        foreach (var path in Usual.Keys.Union(durable))
        {
            hocon.Set($"{path}.dir", FolderFor(path, hocon.Own.GetString($"{path}.dir", "")));
            if (path.EndsWith(".lmdb", StringComparison.Ordinal))
            {
                hocon.Set($"{path}.{FileDurableStore.BeginsEmpty}", FileDurableStore.IsLostAtRestart(hocon.Own, path));
            }
        }

        if (!stores.IsOfTest && AssemblyFallback.Has("Akka.Persistence"))
        {
            Say("local snapshots", Path.Combine(stores.Folder, "NODE"));
        }
    }

    /// <param name="section">Of a store that starts.</param>
    /// <param name="path">Where it stands.</param>
    /// <param name="plugin">Its class.</param>
    public void RedirectSnapshots(SettingOverrides section, string path, PluginClass plugin)
    {
        if (plugin.HasFolder)
        {
            var folder = FolderFor(path, TextAt(section.Own, "dir"));
            section.Set("dir", folder);

            // A test that has named no folder does not look into one.
            if (stores.IsOfTest && folder != FolderFor(path, ""))
            {
                Say(path, "a folder of this run");
            }
        }
    }

    private string FolderFor(string path, string? original)
    {
        var root = Path.Combine(stores.Folder, stores.Node);
        if (original is not null && Path.GetDirectoryName(original) == root)
        {
            return original;
        }

        var name = Usual.GetValueOrDefault(path);
        return Path.Combine(root, isNode && name is not null ? name : $"{ConnectionStrings.Hash($"{original}")}-{name ?? "files"}");
    }
}
