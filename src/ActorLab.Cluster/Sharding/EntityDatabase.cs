using System.Data.Common;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace ActorLab.Cluster;

/// <summary>Where all nodes of a lab keep their entities: one SQLite file beside the nodes' folders, or one PostgreSQL schema.</summary>
internal sealed class EntityDatabase(Func<DbConnection> connect, string table, string setUp)
{
    public string Table => table;

    /// <exception cref="NodeRefusal">The nodes have no storage in common.</exception>
    public static EntityDatabase Of(NodeConfig config) => config.Store switch
    {
        StoreKind.Postgres => InPostgres(NodeSystem.ConnectionOf(config), PostgresStore.SchemaOf(config.LabId, "shared")),
        StoreKind.Sqlite when config.RemotingAddress is null && config.Peers.DistinctBy(peer => peer.Address).Count() == 1 =>
            InSqlite(Path.GetFullPath(Path.Combine(config.DataDir, "..", ShardingSetup.JournalFile))),
        _ => throw new NodeRefusal("Sharded entities need one journal that every node reaches: use --store postgres, or sqlite on a single machine."),
    };

    public static EntityDatabase InSqlite(string file) => new(
        () => new SqliteConnection(new SqliteConnectionStringBuilder { DataSource = file, Pooling = false, DefaultTimeout = 5 }.ToString()),
        "entities",
        $"PRAGMA busy_timeout = 5000; PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; {SqliteStore.PowerFailure} {Create("entities", "BLOB")}");

    /// <summary>Nodes start together, and IF NOT EXISTS is not safe against that in PostgreSQL: hence the lock.</summary>
    public static EntityDatabase InPostgres(string connection, string schema)
    {
        var name = PostgresStore.Quote(schema);
        return new(
            () => new NpgsqlConnection(connection),
            $"{name}.entities",
            $"SELECT pg_advisory_xact_lock(hashtext('actorlab')); CREATE SCHEMA IF NOT EXISTS {name}; {Create($"{name}.entities", "BYTEA")}");
    }

    public DbConnection Open()
    {
        var connection = connect();
        try
        {
            connection.Open();
            using var command = connection.CreateCommand();
            command.CommandText = setUp;
            command.ExecuteNonQuery();
            return connection;
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }

    private static string Create(string table, string bytes) => $"""
        CREATE TABLE IF NOT EXISTS {table} (
            id TEXT PRIMARY KEY, epoch BIGINT NOT NULL, node TEXT NOT NULL, life BIGINT NOT NULL, version BIGINT NOT NULL,
            form TEXT, checksum BIGINT, disk {bytes})
        """;
}
