using System.Data.Common;
using System.Security.Cryptography;
using System.Text;
using Akka.Actor.Setup;
using Akka.Configuration.Hocon;
using static ActorLab.Agent.SettingOverrides;

namespace ActorLab.Agent;

/// <summary>Keeps an application out of its real databases. What it keeps on a node stays on that node.</summary>
/// <param name="hocon">Gets the changes.</param>
/// <param name="node">Says where the lab's databases are.</param>
/// <param name="hasDataOptions">Whether the program gave Akka.Persistence.Sql its connections in code.</param>
/// <param name="sqliteFor">See <see cref="NodeAgent.SqliteFor"/>.</param>
internal sealed class StoreOverrides(
    SettingOverrides hocon, AgentConfig node, bool hasDataOptions, Func<string, (string Connection, string Shown)> sqliteFor)
{
    public const string SqliteDriver = "Microsoft.Data.Sqlite.SqliteConnection, Microsoft.Data.Sqlite";

    private const string Sql = "Akka.Persistence.Sql.";
    private const string SqlJournal = $"{Sql}Journal.SqlWriteJournal";
    private const string MemoryJournal = "Akka.Persistence.Journal.MemoryJournal";

    private readonly Dictionary<string, (string Connection, string Shown)> _prepared = [];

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
        foreach (var (path, section) in hocon.Sections())
        {
            Redirect(path, section, isDefault: plugins.Contains(path));
        }

        if (plugins[0] == "akka.persistence.journal.inmem")
        {
            WarnOfLocalJournal();
        }
    }

    public static void WarnOfLocalJournal() => AgentEvent.Tell(
        AgentEventKind.Warning, "", "The journal is in each node's memory, so an entity that moves or restarts forgets its state.");

    /// <returns>The open connection.</returns>
    public static DbConnection Open(string driver, string connection, string firstCommand)
    {
        var database = (DbConnection)Activator.CreateInstance(Type.GetType(driver, throwOnError: true)!, connection)!;
        database.Open();
        using var command = database.CreateCommand();
        command.CommandText = firstCommand;
        command.ExecuteNonQuery();
        return database;
    }

    private void Redirect(string path, HoconObject section, bool isDefault)
    {
        string Text(string key) => SettingOverrides.TextAt(section, key);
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
                + "point it at a test database, and run it on processes with --journal as-configured.");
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
        var schema = node.Schema is null ? null : node.Schema + name;
        if (!_prepared.TryGetValue(name, out var database))
        {
            database = _prepared[name] = schema is null ? sqliteFor(name) : PostgresFor(schema);
        }

        hocon.Set($"{path}.connection-string", database.Connection);
        hocon.Set($"{path}.provider-name", schema is null ? "SQLite.MS" : "PostgreSQL.15");
        hocon.Set($"{path}.{mapping}.schema-name", schema);
        hocon.Set($"{path}.auto-initialize", true);
        Say(path, database.Shown);
    }

    private static (string, string) PostgresFor(string schema)
    {
        var connection = Environment.GetEnvironmentVariable(AgentConfig.PostgresVariable)!;
        Open(
            "Npgsql.NpgsqlConnection, Npgsql", connection,
            $"begin; select pg_advisory_xact_lock(hashtext('{schema}')); create schema if not exists \"{schema}\"; commit").Dispose();
        return (connection, $"PostgreSQL, schema {schema}");
    }
}
