using System.Collections.Concurrent;
using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Configuration;
using static ActorLab.Agent.SettingOverrides;

namespace ActorLab.Agent;

/// <summary>
/// Decides what runs when one actor system starts a journal, a snapshot store or a query plug-in. A plug-in runs only if the lab knows
/// where it writes. Any other store is replaced by the lab's.
/// </summary>
internal sealed class StoreGuard
{
    private static readonly Lock Installing = new();

    private readonly ConcurrentDictionary<string, bool> _started = [];
    private readonly Settings _settings;
    private readonly LabStores _stores;
    private readonly SqlOverrides _sql;
    private readonly FolderOverrides _folders;

    /// <param name="settings">The actor system's settings.</param>
    /// <param name="stores">The stores of its process.</param>
    /// <param name="isNode">Whether this is the actor system that the lab knows as the node.</param>
    public StoreGuard(Settings settings, LabStores stores, bool isNode)
    {
        _settings = settings;
        _stores = stores;
        _sql = new SqlOverrides(stores, new CodedConnections(AkkaSettings.SetupsOf(settings)));
        _folders = new FolderOverrides(stores, isNode);
    }

    /// <returns>Null if the system has none yet. It may have been created with the guarded settings of another.</returns>
    public static StoreGuard? Of(Settings settings) =>
        AkkaSettings.UserConfigOf(settings) is GuardedConfig { Guard: { } guard } && guard._settings == settings ? guard : null;

    /// <summary>Guards an actor system that the lab's providers did not configure. Does nothing if it is guarded.</summary>
    public static StoreGuard Require(Settings settings, LabStores stores)
    {
        lock (Installing)
        {
            if (Of(settings) is not { } guard)
            {
                var hocon = new SettingOverrides(AkkaSettings.UserConfigOf(settings));
                guard = new StoreGuard(settings, stores, isNode: false);
                guard.Prepare(hocon);
                guard.Install(hocon.Result, AkkaSettings.SetupsOf(settings));
            }

            return guard;
        }
    }

    /// <summary>Redirects what can be seen already, because a program may read these settings itself, for a migration say.</summary>
    public void Prepare(SettingOverrides hocon)
    {
        _folders.RedirectAll(hocon);
        if (!_stores.KeepsJournal && AssemblyFallback.Has("Akka.Persistence.Sql"))
        {
            _sql.RedirectAll(hocon);
        }
    }

    public void Install(Config config, IEnumerable<Setup> setups) => AkkaSettings.Replace(
        _settings, new GuardedConfig(config, this), setups.Where(setup => _stores.KeepsJournal || !CodedConnections.IsOne(setup)));

    public bool HasStarted(string path) => _started.ContainsKey(path);

    /// <returns>The settings with which the store starts.</returns>
    public Config Start(string path, Config section, bool isJournal)
    {
        var hocon = new SettingOverrides(section);
        var plugin = PluginClass.In(section);
        if (plugin.Name.Length == 0)
        {
            return section; // Akka says that it needs a class
        }

        var runs = plugin.Name;
        if (plugin.IsOfAkka || (_stores.IsOfTest && plugin.IsTestDouble(section)))
        {
            _folders.RedirectSnapshots(hocon, path, plugin);
        }
        else if (_stores.KeepsJournal)
        {
            Say(path, "as configured");
            _stores.KeptConnection(_sql.ConnectionOf(section));
        }
        else if (plugin.SqlBase is { } sql)
        {
            // A subclass could give its base class other settings.
            runs = sql.FullName!;
            hocon.Set("class", sql.AssemblyQualifiedName);
            _sql.Redirect(hocon, "", path, section);
        }
        else
        {
            hocon.Set("class", StoreClasses.NameOf(isJournal ? StoreClasses.Journal : StoreClasses.Snapshots));
            hocon.Set(StoreTables.KeySetting, StoreTables.KeyOf(path, section));
            hocon.Set(StoreTables.MaxPayloadSetting, $"{plugin.MaxPayloadIn(section) ?? int.MaxValue}");
            Say(path, $"the lab's {(isJournal ? "journal" : "snapshot store")} in {_stores.Tables.Shown}", plugin.Name.Split('.')[^1]);
        }

        if (!_stores.IsOfTest && plugin.Type is not null && StoreClasses.WithFaults(runs) is { } faulty)
        {
            hocon.Set("class", faulty);
        }

        _started[path] = true;
        return hocon.Result;
    }

    /// <param name="path">The path of any section.</param>
    /// <param name="section">Its settings.</param>
    /// <param name="all">All settings of the actor system.</param>
    /// <returns>The section as it is, unless it is that of a query plug-in with a connection of its own.</returns>
    public Config IfQuery(string path, Config section, Config all)
    {
        if (PluginClass.In(section) is not { IsQuery: true, AsksItsJournal: false } plugin
            || (_stores.IsOfTest && plugin.IsTestDouble(section)))
        {
            return section;
        }

        if (_stores.KeepsJournal)
        {
            _stores.KeptConnection(_sql.ConnectionOf(section));
            return section;
        }

        var hocon = new SettingOverrides(section);
        var journal = SqlOverrides.JournalOf(section, all);
        if (plugin.SqlBase is { } sql && (journal is null || PluginClass.In(journal) is { Name: "" } or { SqlBase: not null }))
        {
            hocon.Set("class", sql.AssemblyQualifiedName);
            _sql.Redirect(hocon, "", path, section, journal);
        }
        else
        {
            hocon.Set("class", $"{typeof(RefusedQuery)}, ActorLab.Agent");
            hocon.Set(RefusedQuery.PathSetting, path);
        }

        return hocon.Result;
    }
}

/// <summary>Takes the place of a query plug-in that would read the real database. So only a program that starts it is refused.</summary>
internal sealed class RefusedQuery
{
    public const string PathSetting = "actorlab-path";

    public RefusedQuery(ExtendedActorSystem system, Config config) => AgentEvent.Refuse(
        $"Its actor system {system.Name} starts the query plug-in {config.GetString(PathSetting)}, which cannot read the lab's journal: "
        + $"{LabStores.UseOwn}.");
}
