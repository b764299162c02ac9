using System.Data.Common;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace ActorLab.Cluster;

/// <summary>
/// Where all nodes of a lab keep their entities: one SQLite file beside the nodes' folders, or one PostgreSQL schema. Only
/// <see cref="Check"/> creates it, so that a journal that was lost is never taken for a new one.
/// </summary>
public abstract class EntityDatabase
{
    private const string Advice = "Without a copy, start over with lab up --fresh, which deletes the data of all nodes.";

    public abstract string Table { get; }

    /// <exception cref="NodeRefusal">The nodes have no storage in common.</exception>
    public static EntityDatabase Of(NodeConfig config) => config.Store switch
    {
        StoreKind.Postgres => InPostgres(NodeSystem.ConnectionOf(config), config.LabId),
        StoreKind.Sqlite when config.RemotingAddress is null && config.Peers.DistinctBy(peer => peer.Address).Count() == 1 =>
            InSqlite(Path.Combine(config.DataDir, ".."), config.LabId),
        _ => throw new NodeRefusal("Sharded entities need one journal that every node reaches: use --store postgres, or sqlite on a single machine."),
    };

    public static EntityDatabase InSqlite(string folder, string lab) => new SharedFile(Path.GetFullPath(Path.Combine(folder, ShardingSetup.JournalFile)), lab);

    public static EntityDatabase InPostgres(string connection, string lab) => new SharedSchema(connection, PostgresStore.SchemaOf(lab, "shared"));

    public abstract DbConnection Open();

    /// <summary>Holds it to the checks of a node's own journal.</summary>
    /// <param name="mayCreate">Whether nothing has been kept in it yet.</param>
    /// <exception cref="NodeRefusal">It is lost, damaged or another lab's, or cannot be opened.</exception>
    public abstract void Check(bool mayCreate);

    private static NodeRefusal Lost(string what) => new($"{what}, but sharded entities were kept there. Restore it. {Advice}");

    private void RequireTable(DbConnection connection, string exists, string create, bool mayCreate, string place)
    {
        using var command = connection.CreateCommand();
        command.CommandText = exists;
        if (command.ExecuteScalar() is not (null or DBNull))
        {
            return;
        }

        command.CommandText = mayCreate ? create : throw Lost($"{place} has no table {Table}");
        command.ExecuteNonQuery();
    }

    private string Create(string bytes) => $"""
        CREATE TABLE IF NOT EXISTS {Table} (
            id TEXT PRIMARY KEY, epoch BIGINT NOT NULL, node TEXT NOT NULL, life BIGINT NOT NULL, version BIGINT NOT NULL,
            form TEXT, checksum BIGINT, disk {bytes})
        """;

    private sealed class SharedFile(string path, string lab) : EntityDatabase
    {
        public override string Table => "entities";

        public override DbConnection Open() => SharedFileLock.TryOften(SqliteFile.Open(ConnectionString(SqliteOpenMode.ReadWrite)));

        public override void Check(bool mayCreate)
        {
            if (!mayCreate && !SqliteFile.HasData(path))
            {
                throw Lost($"The journal {path} is {SqliteFile.HowLost(path)}");
            }

            SqliteFile.Check(path, ConnectionString(SqliteOpenMode.ReadWriteCreate), Claim, Advice);

            void Claim(SqliteConnection connection)
            {
                RequireTable(connection, $"SELECT name FROM sqlite_master WHERE name = '{Table}'", Create("BLOB"), mayCreate, $"The journal {path}");
                if (new JournalOwner(lab, Table).Claim(connection, isShared: true) is { } other)
                {
                    throw new NodeRefusal($"The journal {path} belongs to {other}. Put back this lab's own. {Advice}");
                }
            }
        }

        private string ConnectionString(SqliteOpenMode mode) => new SqliteConnectionStringBuilder
        {
            DataSource = path,
            Mode = mode,
            Pooling = false,
            DefaultTimeout = (int)SqliteStore.BusyTimeout.TotalSeconds,
        }.ToString();
    }

    /// <summary>Its name tells whose it is, and damage is for the server to find.</summary>
    private sealed class SharedSchema(string connectionString, string schema) : EntityDatabase
    {
        public override string Table { get; } = $"{PostgresStore.Quote(schema)}.entities";

        public override DbConnection Open()
        {
            var connection = new NpgsqlConnection(connectionString);
            connection.Open();
            return connection;
        }

        /// <summary>IF NOT EXISTS is not safe against nodes that start together: hence the lock.</summary>
        public override void Check(bool mayCreate) => PostgresStore.Do(connectionString, connection => RequireTable(
            connection,
            $"SELECT to_regclass('{Table.Replace("'", "''", StringComparison.Ordinal)}')::text",
            $"SELECT pg_advisory_xact_lock(hashtext('actorlab')); CREATE SCHEMA IF NOT EXISTS {PostgresStore.Quote(schema)}; {Create("BYTEA")}",
            mayCreate,
            "The database"));
    }
}
