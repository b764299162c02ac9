using System.Data.Common;
using System.Security.Cryptography;
using System.Text;
using Akka.Actor.Setup;
using Akka.Configuration;
using Akka.Configuration.Hocon;
using static ActorLab.Agent.SettingOverrides;

namespace ActorLab.Agent;

/// <summary>Keeps an application out of its real databases. What it keeps on a node stays on that node.</summary>
/// <param name="hocon">Gets the changes.</param>
/// <param name="node">Says where the lab's databases are.</param>
/// <param name="hasDataOptions">Whether the program gave Akka.Persistence.Sql its connections in code.</param>
internal sealed class StoreOverrides(SettingOverrides hocon, AgentConfig node, bool hasDataOptions)
{
    private const string Sql = "Akka.Persistence.Sql.";
    private const string SqlJournal = $"{Sql}Journal.SqlWriteJournal";
    private const string MemoryJournal = "Akka.Persistence.Journal.MemoryJournal";

    private readonly HashSet<string> _prepared = [];

    public static bool IsDataOptions(Setup setup) => setup.GetType().Name is "DataOptionsSetup" or "MultiDataOptionsSetup";

    public void Apply()
    {
        if (AssemblyFallback.OfProgram("Akka.Persistence") is null)
        {
            return;
        }

        var folder = Path.Combine(node.Folder, node.Node);
        hocon.Set("akka.persistence.journal.inmem.class", "ActorLab.Agent.FaultyMemoryJournal, ActorLab.Agent");
        hocon.Set("akka.persistence.snapshot-store.local.dir", Path.Combine(folder, "snapshots"));
        hocon.Set("akka.cluster.distributed-data.durable.lmdb.dir", Path.Combine(folder, "ddata"));
        hocon.Set("akka.cluster.sharding.distributed-data.durable.lmdb.dir", Path.Combine(folder, "sharding"));
        Say("local snapshots and durable data", Path.Combine(node.Folder, "NODE"));
        var plugins = new[] { "journal", "snapshot-store" }.Select(kind => hocon.Own.GetString($"akka.persistence.{kind}.plugin")).ToList();
        foreach (var path in Sections(hocon.Own.Root, "").Where(path => path.Length > 0))
        {
            Redirect(path, hocon.Own.GetConfig(path), isDefault: plugins.Contains(path));
        }

        if (plugins[0] == "akka.persistence.journal.inmem")
        {
            WarnOfLocalJournal();
        }
    }

    public static void WarnOfLocalJournal() => AgentEvent.Tell(
        AgentEventKind.Warning, "", "The journal is in each node's memory, so an entity that moves or restarts forgets its state.");

    /// <summary>A plug-in may stand anywhere. Keys that need quotes are those of bindings and deployments, not of plug-ins.</summary>
    private static IEnumerable<string> Sections(HoconValue value, string path) => !value.IsObject() ? [] : value.GetObject().Items
        .Where(item => item.Key.All(letter => char.IsLetterOrDigit(letter) || letter is '-' or '_'))
        .SelectMany(item => Sections(item.Value, path.Length == 0 ? item.Key : $"{path}.{item.Key}")).Prepend(path);

    private void Redirect(string path, Config section, bool isDefault)
    {
        string Text(string key) => section.GetValue(key) is { } value && !value.IsObject() ? value.GetString() ?? "" : "";
        var (type, connection) = (Text("class").Split(',')[0].Trim(), Text("connection-string"));
        var isOfPersistence = path.StartsWith("akka.persistence.", StringComparison.Ordinal);
        type = (type, path) switch
        {
            ("", "akka.persistence.journal.sql") => SqlJournal,
            ("", "akka.persistence.snapshot-store.sql" or "akka.persistence.query.journal.sql") => Sql,
            ("", _) when isOfPersistence && Text("provider-name").Length > 0 => Sql, // its class comes from the library's defaults
            _ => type,
        };
        if (type is SqlJournal or MemoryJournal)
        {
            hocon.Set($"{path}.class", $"ActorLab.Agent.Faulty{(type == SqlJournal ? "Sql" : "Memory")}Journal, ActorLab.Agent");
        }

        if (node.KeepsJournal || IsInMemory(connection))
        {
            return;
        }

        if (type.StartsWith(Sql, StringComparison.Ordinal))
        {
            if (connection.Length > 0 || hasDataOptions)
            {
                ToLab(path, Text("table-mapping") is { Length: > 0 } mapping ? mapping : "default", hasDataOptions ? "" : connection);
            }
        }
        else if ((connection.Length > 0 && (isOfPersistence || type.Length > 0)) || (isDefault && !IsLocal(type, path)))
        {
            AgentEvent.Refuse($"Its store {path} is not Akka.Persistence.Sql, so the lab cannot keep it out of the real database: "
                + "point it at a test database, and add --journal as-configured.");
        }
    }

    private static bool IsLocal(string type, string path) => type.Length == 0
        ? path.Split('.')[^1] is "inmem" or "local" or "no-snapshot-store"
        : type.StartsWith("Akka.Persistence.Journal.", StringComparison.Ordinal)
            || type.StartsWith("Akka.Persistence.Snapshot.", StringComparison.Ordinal);

    private static bool IsInMemory(string connection)
    {
        var isInMemory = connection.Contains(":memory:", StringComparison.OrdinalIgnoreCase)
            || connection.Contains("Mode=Memory", StringComparison.OrdinalIgnoreCase);
        if (isInMemory)
        {
            WarnOfLocalJournal();
        }

        return isInMemory;
    }

    /// <summary>Plug-ins that shared a database still do, and no others. The name gives nothing of the connection string away.</summary>
    private void ToLab(string path, string mapping, string original)
    {
        var name = $"db{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(original)))[..4]}";
        var (file, schema) = (Path.Combine(node.Folder, $"{name}.db"), node.Schema is null ? null : node.Schema + name);
        var connection = schema is null
            ? new DbConnectionStringBuilder { ["Data Source"] = file }.ConnectionString
            : Environment.GetEnvironmentVariable(AgentConfig.PostgresVariable)!;
        hocon.Set($"{path}.connection-string", connection);
        hocon.Set($"{path}.provider-name", schema is null ? "SQLite.MS" : "PostgreSQL.15");
        hocon.Set($"{path}.{mapping}.schema-name", schema);
        hocon.Set($"{path}.auto-initialize", true);
        Say(path, schema is null ? $"SQLite, {file}" : $"PostgreSQL, schema {schema}");
        if (_prepared.Add(name))
        {
            Prepare(connection, schema);
        }
    }

    /// <summary>With a write-ahead log, the nodes' reads do not wait for each other's writes.</summary>
    private static void Prepare(string connection, string? schema)
    {
        var driver = schema is null ? "Microsoft.Data.Sqlite.SqliteConnection, Microsoft.Data.Sqlite" : "Npgsql.NpgsqlConnection, Npgsql";
        using var database = (DbConnection)Activator.CreateInstance(Type.GetType(driver, throwOnError: true)!, connection)!;
        database.Open();
        using var command = database.CreateCommand();
        command.CommandText = schema is null
            ? "pragma journal_mode = wal"
            : $"begin; select pg_advisory_xact_lock(hashtext('{schema}')); create schema if not exists \"{schema}\"; commit";
        command.ExecuteNonQuery();
    }
}
