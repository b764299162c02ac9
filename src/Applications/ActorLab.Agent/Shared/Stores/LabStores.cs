using System.Data.Common;

namespace ActorLab.Agent;

/// <summary>The lab's databases and folders, as one process sees them. All nodes share the databases. Safe for any thread.</summary>
/// <param name="folder">See <see cref="AgentConfig.Folder"/>.</param>
/// <param name="node">Names the process's own folder in it.</param>
public class LabStores(string folder, string node)
{
    /// <summary>The advice where the lab cannot replace a store.</summary>
    public const string UseOwn = "point it at a test database, and run it on processes with --journal as-configured";

    public const string LocalJournal = "The journal is in each node's memory, so an entity that moves or restarts forgets its state.";

    private readonly Dictionary<string, LabDatabase> _databases = [];
    private readonly Lock _gate = new();

    /// <summary>Finds the stores of the running process. Akka creates plug-ins by name, so they cannot take an argument.</summary>
    public static Func<LabStores> Find { get; set; } = () => throw new InvalidOperationException("This process has no agent.");

    public string Folder => folder;

    public string Node => node;

    /// <summary>
    /// Where this node keeps durable keys. All simulated hosts share <see cref="Folder"/>, and it never loses a write. Any other path leads
    /// to the host's own disk, which a loss of power strikes and a replaced host loses.
    /// </summary>
    public string DurableFolder => Path.Combine(IsSimulated ? $"{folder}.own" : folder, node, "durable");

    /// <summary>The lab's PostgreSQL and <see cref="AgentConfig.Schema"/>; null for SQLite.</summary>
    public (string Connection, string Schema)? Postgres { get; init; }

    /// <summary>The <see cref="PostgresAddress"/> of a server that has nothing but this run's data; null if there is none.</summary>
    public string? OwnServer { get; private init; }

    public bool IsSimulated { get; init; }

    public bool KeepsJournal { get; init; }

    /// <summary>Told the connection string of each store that starts as it is configured.</summary>
    public Action<string> KeptConnection { get; set; } = _ => { };

    /// <summary>Whether the process runs a test method, and is not a node.</summary>
    public bool IsOfTest { get; init; }

    public JournalFaults Faults { get; } = new();

    /// <summary>The database with <see cref="StoreTables"/>.</summary>
    public LabDatabase Tables => Named("stores", StoreTables.Create);

    /// <returns>Null unless this process has the lab's own PostgreSQL.</returns>
    public static LabStores? InOwnPostgres(AgentConfig config, bool isSimulated) => PostgresAddress.OfProcess is not { } address ? null
        : new(config.Folder, config.Node)
        {
            IsSimulated = isSimulated,
            OwnServer = address,
            Postgres = (PostgresAddress.ConnectionTo(address, "actorlab"), Schema: ""),
            KeepsJournal = config.KeepsJournal,
        };

    public static void WarnOfLocalJournal() => AgentEvent.Tell(AgentEventKind.Warning, "", LocalJournal);

    /// <returns>Null if this is not the connection string of one of the lab's databases.</returns>
    public LabDatabase? WithConnection(string connection)
    {
        lock (_gate)
        {
            return _databases.Values.FirstOrDefault(database => database.Connection == connection);
        }
    }

    /// <param name="connection">The program's own.</param>
    /// <param name="olderKey">What the database is named after in a data folder of version 0.2.0.</param>
    public LabDatabase InPlaceOf(string connection, string olderKey)
    {
        var older = $"db{ConnectionStrings.Hash(olderKey)[..4]}";
        return Named(Exists(older) ? older : $"db{ConnectionStrings.Hash(ConnectionStrings.DatabaseOf(connection))}", _ => { });
    }

    protected virtual LabDatabase Create(string name)
    {
        if (Postgres is var (server, prefix))
        {
            var schema = prefix + name;
            var options = new DbConnectionStringBuilder { ConnectionString = server, ["Search Path"] = $"\"{schema}\"" };
            var postgres = new LabDatabase(options.ConnectionString, $"PostgreSQL, schema {schema}", schema);
            postgres.Define($"create schema if not exists \"{schema}\"");
            return postgres;
        }

        // With a write-ahead log, the nodes' reads do not wait for each other's writes.
        var file = Path.Combine(folder, $"{name}.db");
        var sqlite = new LabDatabase(new DbConnectionStringBuilder { ["Data Source"] = file }.ConnectionString, $"SQLite, {file}");
        sqlite.Define("pragma journal_mode = wal");
        return sqlite;
    }

    private bool Exists(string name)
    {
        if (OwnServer is not null)
        {
            return false;
        }

        if (Postgres is not var (server, prefix))
        {
            return File.Exists(Path.Combine(folder, $"{name}.db"));
        }

        using var session = new LabDatabase(server, "", prefix).Open();
        return session.Number("select count(*) from pg_namespace where nspname::text = @p0", prefix + name) > 0;
    }

    private LabDatabase Named(string name, Action<LabDatabase> prepare)
    {
        lock (_gate)
        {
            if (!_databases.TryGetValue(name, out var database))
            {
                database = Create(name);
                prepare(database);
                _databases[name] = database;
            }

            return database;
        }
    }
}
