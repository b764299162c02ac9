using ActorLab.Agent;
using ActorLab.Cluster;
using Akka.Configuration;
using Akka.Configuration.Hocon;
using Akka.Persistence.Journal;
using Akka.Persistence.Query;
using Akka.Persistence.Snapshot;
using Akka.Persistence.Sql;

namespace ActorLab.Testing;

/// <summary>
/// Points an application's persistence plug-ins at <see cref="SpecStores"/>, so that its real databases are never opened. Each plug-in
/// keeps its section, and with it its id, event adapters, circuit breaker and replay filter. No store becomes more durable or more widely
/// shared than it is: one in memory dies with its node, and local snapshots stay on their node's disk.
/// </summary>
/// <param name="application">The settings that its code has given to Akka.Hosting.</param>
/// <param name="stores">Those of the spec.</param>
internal sealed class ApplicationStores(Config application, SpecStores stores)
{
    private const string Connection = "connection-string";
    private const string DefaultJournal = "akka.persistence.journal.plugin";
    private const string MemoryJournal = "akka.persistence.journal.inmem";

    /// <summary>Tells this start of this node from all others.</summary>
    private readonly Guid _start = Guid.NewGuid();

    private enum Kind
    {
        Journal,
        Snapshots,
        Query,
    }

    /// <summary>The settings that override the application's.</summary>
    public Config Overrides()
    {
        var sections = SectionsIn(application.Root, "").ToDictionary(section => section.Path, section => section.Settings);

        // Akka's own defaults may have the whole section of the journal that the application has chosen.
        var chosen = application.GetString(DefaultJournal, "") is { Length: > 0 } named ? named : MemoryJournal;
        sections.TryAdd(chosen, Config.Empty);

        var settings =
            from section in sections
            from setting in Replace(section.Key, section.Value)
            select KeyValuePair.Create($"{section.Key}.{setting.Key}", setting.Value is { } text ? LabHocon.Quote(text) : "null");
        return LabHocon.FromPairs(settings.Append(new(DefaultJournal, LabHocon.Quote(chosen))));
    }

    private static IEnumerable<(string Path, Config Settings)> SectionsIn(HoconValue? value, string prefix)
    {
        var children = value?.IsObject() == true ? value.GetObject().Items : [];

        // A key with a dot is a type's name or an actor's path, and cannot be part of a plug-in id.
        foreach (var (key, child) in children.Where(child => child.Value.IsObject() && !child.Key.Contains('.')))
        {
            yield return (prefix + key, child.ToConfig());
            foreach (var inner in SectionsIn(child, $"{prefix}{key}."))
            {
                yield return inner;
            }
        }
    }

    private static string TextAt(Config section, string key) =>
        section.IsEmpty || section.GetValue(key)?.IsString() != true ? "" : section.GetString(key) ?? "";

    /// <summary>A plug-in may add its class only when it starts. Until then, the place of its section tells what it is.</summary>
    private static Kind? KindOf(string path, Config section)
    {
        var type = TextAt(section, "class") is { Length: > 0 } name ? Type.GetType(name) : null;
        return path.Split('.') switch
        {
            _ when type == typeof(NoSnapshotStore) => null,
            _ when typeof(WriteJournalBase).IsAssignableFrom(type) => Kind.Journal,
            _ when typeof(SnapshotStore).IsAssignableFrom(type) => Kind.Snapshots,
            _ when typeof(IReadJournalProvider).IsAssignableFrom(type) => Kind.Query,
            ["akka", "persistence", "journal", _] => Kind.Journal,
            ["akka", "persistence", "snapshot-store", _] => Kind.Snapshots,
            ["akka", "persistence", "query", "journal", _] => Kind.Query,
            _ => null,
        };
    }

    private static bool IsSql(Config section) => TextAt(section, "class") is { Length: > 0 } name
        ? Type.GetType(name)?.Assembly == typeof(SqlPersistence).Assembly
        : TextAt(section, "provider-name").Length > 0;

    /// <summary>The section that names the tables of a plug-in of Akka.Persistence.Sql.</summary>
    private static string MappingOf(Config plugin) =>
        new[] { TextAt(plugin, "table-compatibility-mode"), TextAt(plugin, "table-mapping"), "default" }.First(name => name.Length > 0);

    /// <summary>Whether it is one of Akka's own that keep their data in memory or on the node's disk.</summary>
    private static bool IsOfAkka(string path, Config section) => PluginClass.In(section) is { Name.Length: > 0 } plugin
        ? plugin.IsOfAkka && plugin.Type != typeof(PersistencePluginProxy)
        : path.Split('.') is ["akka", "persistence", _, "inmem" or "local"];

    private static bool IsSqliteInMemory(Config section) => ConnectionStrings.IsInMemory(TextAt(section, Connection))
        && TextAt(section, "provider-name").StartsWith("SQLite", StringComparison.OrdinalIgnoreCase);

    private static Dictionary<string, string?> RunAs<TPlugin>() =>
        new() { ["class"] = typeof(TPlugin).AssemblyQualifiedName!, [Connection] = "" };

    private Dictionary<string, string?> Replace(string path, Config section) => KindOf(path, section) switch
    {
        Kind.Journal when IsSql(section) => new(OnSqlite(section, section)) { ["class"] = typeof(SpecSqlJournal).AssemblyQualifiedName! },
        Kind.Journal => new(RunAs<SpecJournal>()) { [SpecJournal.IsLocal] = IsOfAkka(path, section) ? "on" : "off" },
        Kind.Snapshots when PluginClass.In(section).HasFolder => RunAs<LocalSnapshotStore>(), // SpecStores.Snapshots moves its folder
        Kind.Snapshots when IsOfAkka(path, section) => [],
        Kind.Snapshots when IsSqliteInMemory(section) => RunAs<MemorySnapshotStore>(),
        Kind.Snapshots => RunAs<SpecSnapshots>(),
        Kind.Query when IsSql(section) => OnSqlite(section, JournalOf(section)),
        Kind.Query => RunAs<RefusedQueries>(),
        _ => [],
    };

    /// <summary>A query plug-in may read from a replica, so its journal decides which database it gets.</summary>
    private Config JournalOf(Config query)
    {
        var journal = TextAt(query, "write-plugin") is { Length: > 0 } named ? named : application.GetString(DefaultJournal, "");
        return journal.Length > 0 && application.HasPath(journal) ? application.GetConfig(journal) : query;
    }

    private Dictionary<string, string?> OnSqlite(Config plugin, Config journal) => new()
    {
        [$"{MappingOf(plugin)}.schema-name"] = null, // SQLite has no schemas.
        [Connection] = stores.DatabaseFor($"{(IsSqliteInMemory(journal) ? _start : null)}{TextAt(journal, Connection)}"),
        ["provider-name"] = "SQLite.MS",
        ["auto-initialize"] = "on",
    };

    /// <summary>Takes the place of a query plug-in whose journal was replaced, and which could only read the real database.</summary>
    private sealed class RefusedQueries : IReadJournalProvider
    {
        public IReadJournal GetReadJournal() => throw new SpecFailure(
            "A spec serves only the queries of Akka.Persistence.Sql: name a test database for this plug-in in SpecOptions.Config.");
    }
}
