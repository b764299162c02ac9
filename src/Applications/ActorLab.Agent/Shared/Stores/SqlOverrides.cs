using Akka.Configuration;
using static ActorLab.Agent.SettingOverrides;

namespace ActorLab.Agent;

/// <summary>Points the plug-ins of Akka.Persistence.Sql at the lab's databases. Those that shared one still do, and no others.</summary>
/// <param name="stores">Has the databases.</param>
/// <param name="coded">They win over the settings.</param>
internal sealed class SqlOverrides(LabStores stores, CodedConnections coded)
{
    private const string Connection = "connection-string";
    private const string UsualJournal = "akka.persistence.journal.sql";

    /// <summary>The journal whose events a query plug-in reads: that with the same database, or else its write plug-in.</summary>
    /// <returns>Null if there is none.</returns>
    public static Config? JournalOf(Config query, Config all)
    {
        var writer = TextAt(query, "write-plugin") is { Length: > 0 } named ? named : all.GetString("akka.persistence.journal.plugin", "");
        var others = all.GetValue("akka.persistence.journal")?.GetObject()?.Items.Keys.Select(key => $"akka.persistence.journal.{key}");
        var database = ConnectionStrings.DatabaseOf(TextAt(query, Connection));
        var own = string.IsNullOrEmpty(writer) ? null : SectionAt(writer);
        return (others ?? []).Select(SectionAt).Prepend(own).FirstOrDefault(IsSameDatabase) ?? own;

        Config? SectionAt(string path) => all.GetValue(path)?.IsObject() == true ? all.GetConfig(path) : null;

        bool IsSameDatabase(Config? journal) =>
            journal is not null && database.Length > 0 && ConnectionStrings.DatabaseOf(TextAt(journal, Connection)) == database;
    }

    /// <summary>The connection string that a plug-in uses if it is left alone; empty if it has none.</summary>
    public string ConnectionOf(Config section) => InCode(section) ?? TextAt(section, Connection);

    /// <summary>All sections that have a connection and look like this library's. Its defaults may name their classes later.</summary>
    public void RedirectAll(SettingOverrides hocon)
    {
        foreach (var (path, section) in hocon.Sections())
        {
            var type = TextAt(section, "class");
            var isSql = type.Length > 0
                ? type.StartsWith("Akka.Persistence.Sql.", StringComparison.Ordinal)
                : path.StartsWith("akka.persistence.", StringComparison.Ordinal) && TextAt(section, "provider-name").Length > 0;
            if (!isSql || (TextAt(section, Connection).Length == 0 && !coded.AreGiven))
            {
                continue;
            }

            var own = hocon.Own.GetConfig(path);
            var isQuery = $"{path} {type}".Contains(".query.", StringComparison.OrdinalIgnoreCase);
            Redirect(hocon, $"{path}.", path, own, isQuery ? JournalOf(own, hocon.Own) : null);
            if (path == UsualJournal && type.Length == 0)
            {
                hocon.Set($"{path}.class", $"{StoreClasses.SqlJournal}, Akka.Persistence.Sql");
            }
        }
    }

    /// <param name="hocon">Gets the changes.</param>
    /// <param name="prefix">Stands before each key in <paramref name="hocon"/>.</param>
    /// <param name="path">The path of the plug-in's section.</param>
    /// <param name="section">Its settings.</param>
    /// <param name="journal">For a query plug-in, the journal that it reads.</param>
    public void Redirect(SettingOverrides hocon, string prefix, string path, Config section, Config? journal = null)
    {
        var owner = journal ?? section;
        var original = TextAt(owner, Connection);
        var inCode = InCode(owner);
        var database = stores.WithConnection(original);
        if (database is null && inCode is null && ConnectionStrings.IsInMemory(original)
            && TextAt(owner, "provider-name") is var provider && provider.StartsWith("SQLite", StringComparison.OrdinalIgnoreCase))
        {
            hocon.Set(prefix + Connection, original);
            hocon.Set($"{prefix}provider-name", provider);
            LabStores.WarnOfLocalJournal();
            return;
        }

        // The lab's own server has any database, so the journal stays beside the program's other tables.
        if (database is null && stores.OwnServer is { } server && ConnectionStrings.ServerOf(inCode ?? original) is not null
            && TextAt(owner, "provider-name").StartsWith("PostgreSQL", StringComparison.OrdinalIgnoreCase))
        {
            hocon.Set(prefix + Connection, PostgresAddress.Redirect(inCode ?? original, server));
            hocon.Set($"{prefix}provider-name", TextAt(owner, "provider-name"));
            hocon.Set($"{prefix}auto-initialize", true);
            Say(path, "the same database in the lab's PostgreSQL");
            return;
        }

        database ??= stores.InPlaceOf(inCode ?? original, olderKey: coded.AreGiven ? "" : original);
        string[] mappings = [TextAt(section, "table-compatibility-mode"), TextAt(section, "table-mapping"), "default"];
        hocon.Set(prefix + Connection, database.Connection);
        hocon.Set($"{prefix}provider-name", database.Schema is null ? "SQLite.MS" : "PostgreSQL.15");
        hocon.Set($"{prefix}{mappings.First(name => name.Length > 0)}.schema-name", database.Schema);
        hocon.Set($"{prefix}auto-initialize", true);
        Say(path, database.Shown);
    }

    private string? InCode(Config section) => coded.Of(TextAt(section, "plugin-id") is { Length: > 0 } id ? id : UsualJournal);
}
