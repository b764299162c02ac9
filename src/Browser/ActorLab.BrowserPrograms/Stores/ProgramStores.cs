using ActorLab.Agent;
using Akka.Configuration;

namespace ActorLab.BrowserPrograms;

/// <summary>
/// Decides where a program's data goes. The tab never reaches a database, so a journal or a snapshot store that would is replaced by the
/// page's, in the same section. Its event adapters, circuit breaker and replay filter stay. Akka's own local stores run as they are, and
/// so does a class that the program defines. Leases and durable data are replaced in the settings. Akka's plugins can be added to the
/// settings at any time, so the <see cref="StoreHooks"/> ask here when one starts.
/// </summary>
internal static class ProgramStores
{
    private const string Class = "class";

    private static RunStores Stores => NodeProcess.Current.Stores;

    /// <param name="hocon">Of an actor system that is about to start.</param>
    /// <param name="process">Runs it.</param>
    /// <param name="say">Tells the reader what was replaced.</param>
    public static void Apply(SettingOverrides hocon, NodeProcess process, Action<string> say)
    {
        process.Stores.Say = say;
        StoreOverrides.Apply(hocon, process.Name, name => IsOwn(PluginClass.Named(name)));
        var hasDurableData = hocon.ListAt($"{StoreOverrides.Durable}.keys").Count > 0
            || (hocon.Own.GetString("akka.cluster.sharding.remember-entities", "") is "on" or "true"
                && hocon.Own.GetString("akka.cluster.sharding.remember-entities-store", "ddata") == "ddata"
                && hocon.Own.GetString("akka.cluster.sharding.state-store-mode", "") == "ddata");
        var store = hocon.Own.GetString($"{StoreOverrides.Durable}.{StoreOverrides.DurableClass}", "") ?? "";
        if (hasDurableData && !IsOwn(PluginClass.Named(store)))
        {
            say("Durable data goes to the lab's store, on each node's own disk in the tab's memory.");
        }
    }

    /// <param name="path">Where a journal's or a snapshot store's section stands.</param>
    /// <param name="section">With Akka's defaults for its kind.</param>
    /// <returns>The settings with which it starts.</returns>
    public static Config OfStore(string path, Config section)
    {
        var plugin = PluginClass.In(section);
        var hocon = new SettingOverrides(section);
        if (plugin.Name == "Akka.Persistence.Journal.MemoryJournal")
        {
            hocon.SetText(Class, NameOf(typeof(LocalJournal)));
        }
        else if (plugin.HasFolder)
        {
            hocon.SetText("dir", InOwnFolder(SettingOverrides.TextAt(section, "dir")));
        }
        else if (NeedsReplacing(plugin, section))
        {
            var isJournal = section.HasPath("replay-filter");
            hocon.SetText(Class, NameOf(isJournal ? typeof(SharedJournal) : typeof(SharedSnapshotStore)));
            Stores.Say($"The lab's {(isJournal ? "journal" : "snapshot store")} takes the place of {Core.SafeText.Shorten(path, 100)}. "
                + "It is in the tab's memory, and all nodes share it.");
        }

        return hocon.Result;
    }

    /// <param name="path">Where a query plugin's section stands, if there is one.</param>
    /// <param name="all">The actor system's settings.</param>
    /// <returns>The section of the lab's plugin, as HOCON; null if the program's plugin can run.</returns>
    public static string? OfQuery(string path, Config all)
    {
        var section = all.GetConfig(path) ?? Config.Empty;
        var plugin = PluginClass.In(section);
        if (IsOwn(plugin) || plugin.AsksItsJournal)
        {
            return null;
        }

        var journal = JournalOf(section, all);
        var store = PluginClass.In(all.GetConfig(journal) ?? Config.Empty);
        if (journal == "" || !(store.Type == typeof(SharedJournal) || NeedsReplacing(store, all.GetConfig(journal) ?? Config.Empty)))
        {
            throw new NotSupportedException($"The query plugin {path} reads a database, but the journal does not write to one.");
        }

        Stores.Say($"The queries of {Core.SafeText.Shorten(path, 100)} read the lab's journal.");
        var refresh = section.GetTimeSpan(SharedQueries.RefreshKey, TimeSpan.FromSeconds(1));
        return $"""
            {Class} = "{NameOf(typeof(SharedQueries))}"
            {SharedQueries.JournalKey} = "{journal}"
            {SharedQueries.RefreshKey} = {Math.Max(1, (long)refresh.TotalMilliseconds)}ms
            """;
    }

    /// <summary>
    /// If the default journal has another identifier than <c>sql</c>, Akka.Persistence.Sql.Hosting copies its settings into that section,
    /// for the usual query plugin. So the two are one journal.
    /// </summary>
    private static string JournalOf(Config query, Config all)
    {
        var usual = all.GetString("akka.persistence.journal.plugin", "") ?? "";
        var named = SettingOverrides.TextAt(query, "write-plugin");
        var isCopy = named == "akka.persistence.journal.sql"
            && all.GetString($"{named}.connection-string", "") == all.GetString($"{usual}.connection-string", null);
        return named == "" || isCopy ? usual : named;
    }

    /// <summary>A section may leave its class to a package's defaults. Akka's shared journal in memory would outlast the run.</summary>
    private static bool NeedsReplacing(PluginClass plugin, Config section) => plugin.Name switch
    {
        "" => section.HasPath("connection-string") || section.HasPath("configuration-string"),
        "Akka.Persistence.Journal.SharedMemoryJournal" => true,
        _ => plugin.Type is null || plugin.SqlBase is not null,
    };

    private static string InOwnFolder(string folder)
    {
        var own = NodeFolder.Of(NodeProcess.Current.Name);
        var full = Path.GetFullPath(folder.Replace('\\', '/').Replace('"', '_'), own);
        return full.StartsWith($"{own}/", StringComparison.Ordinal) ? full : own + full;
    }

    private static bool IsOwn(PluginClass plugin) =>
        plugin is { Type: { } type, SqlBase: null } && LoadedProgram.Current?.Assemblies.Contains(type.Assembly) == true;

    private static string NameOf(Type type) => $"{type.FullName}, {type.Assembly.GetName().Name}";
}
