using System.Reflection;
using Akka.Actor;
using Akka.Configuration;

namespace ActorLab.Agent;

/// <summary>Decides what runs when a replicator of Distributed Data starts its durable store.</summary>
internal static class DurableStores
{
    private const string Lmdb = "Akka.DistributedData.LightningDB.LmdbDurableStore";
    private const string Folder = "lmdb.dir";

    /// <param name="own">The store that the program has chosen.</param>
    /// <param name="stores">The stores of its process.</param>
    public static Props InPlaceOf(Props own, LabStores stores)
    {
        var section = own.Arguments.OfType<Config>().FirstOrDefault() ?? Config.Empty;
        var isLmdb = own.Type.FullName == Lmdb;
        var stays = isLmdb
            ? HasDataOfLmdb(section, stores) && CanCallLmdb(own.Type)
            : stores.KeepsJournal || (stores.IsOfTest && IsOfTest(own.Type));
        if (stays)
        {
            return own;
        }

        SettingOverrides.Say("durable data", "the lab's store, on the node's disk", own.Type.Name);
        var hocon = new SettingOverrides(section);
        hocon.Set(Folder, stores.DurableFolder);
        if (!isLmdb)
        {
            hocon.Set("lmdb.write-behind-interval", "off");
            hocon.Set("lmdb.map-size", $"{long.MaxValue}");
            hocon.Set($"lmdb.{FileDurableStore.BeginsEmpty}", false);
        }
        else if (section.GetBoolean($"lmdb.{FileDurableStore.BeginsEmpty}") && section.GetStringList("keys", []).Count > 0)
        {
            AgentEvent.Tell(AgentEventKind.Warning, "", "With port = 0, a node forgets its durable data when it restarts, because LMDB's "
                + "folder is named after the port: set lmdb.dir to a name that does not end with ddata.");
        }

        return Props.Create(typeof(FileDurableStore), hocon.Result).WithDispatcher(own.Dispatcher).WithDeploy(Deploy.Local);
    }

    /// <summary>Up to version 0.5.0, LMDB itself ran in the node's folder. What it has written there must still open.</summary>
    private static bool HasDataOfLmdb(Config section, LabStores stores)
    {
        var folder = section.GetString(Folder, "");
        var root = Path.Combine(stores.Folder, stores.Node);
        return Path.GetDirectoryName(folder) == root && Directory.Exists(root)
            && Directory.GetDirectories(root, $"{Path.GetFileName(folder)}*").Any(one => File.Exists(Path.Combine(one, "data.mdb")));
    }

    /// <summary>Whether the program has the very version of LightningDB that Akka's store was compiled against.</summary>
    private static bool CanCallLmdb(Type store) => store.Assembly.GetReferencedAssemblies()
        .Any(wanted => wanted.Name == "LightningDB" && AssemblyFallback.OfProgram(wanted.Name)?.GetName().Version == wanted.Version);

    /// <summary>A store that the test project defines is part of the test. That of the lab's test kit has a folder for each spec.</summary>
    private static bool IsOfTest(Type store) =>
        store.Assembly == Assembly.GetEntryAssembly() || store.FullName == $"ActorLab.Cluster.{nameof(FileDurableStore)}";
}
