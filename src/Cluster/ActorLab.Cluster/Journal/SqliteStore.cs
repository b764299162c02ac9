using System.Data;
using Akka.Persistence.Sql.Config;
using LinqToDB;
using Microsoft.Data.Sqlite;

namespace ActorLab.Cluster;

/// <summary>
/// The SQLite file of a node: with a write-ahead log, and synced on every commit, so that what is acknowledged survives
/// a power failure.
/// </summary>
public static class SqliteStore
{
    public const string FileName = "journal.db";

    /// <summary>The journal's plugin, by which it finds its options.</summary>
    internal const string JournalPlugin = "akka.persistence.journal.sql";

    /// <summary>How long a statement waits for others that keep the file locked.</summary>
    internal static readonly TimeSpan BusyTimeout = TimeSpan.FromSeconds(5);

    /// <summary>For each connection. On macOS a sync ends in the cache of the drive unless fullfsync asks to write that out too.</summary>
    internal static readonly string Pragmas =
        $"PRAGMA busy_timeout = {(int)BusyTimeout.TotalMilliseconds}; PRAGMA synchronous = FULL; PRAGMA fullfsync = ON; PRAGMA checkpoint_fullfsync = ON;";

    /// <summary>
    /// The tables of Akka.Persistence.Sql's default mapping, with no index but the one that finds a role's events. Those that
    /// the plugin would add, by time and by number alone, and its counter of rows serve queries that the lab never makes, and
    /// would add four pages of 4 KiB to what each commit writes twice.
    /// </summary>
    private const string Tables = """
        CREATE TABLE IF NOT EXISTS journal (
          ordering INTEGER NOT NULL PRIMARY KEY,
          created INTEGER NOT NULL,
          deleted BIT NOT NULL,
          persistence_id NVARCHAR(255) NOT NULL,
          sequence_number INTEGER NOT NULL,
          message VARBINARY NOT NULL,
          tags NVARCHAR(100),
          manifest NVARCHAR(500),
          identifier INTEGER,
          writer_uuid NVARCHAR(128));
        CREATE UNIQUE INDEX IF NOT EXISTS journal_uq ON journal (persistence_id, sequence_number);
        CREATE TABLE IF NOT EXISTS snapshot (
          persistence_id NVARCHAR(255) NOT NULL,
          sequence_number INTEGER NOT NULL,
          created INTEGER NOT NULL,
          snapshot VARBINARY,
          manifest NVARCHAR(500),
          serializer_id INTEGER,
          CONSTRAINT PK_snapshot PRIMARY KEY (persistence_id, sequence_number));
        """;

    /// <summary>What an actor system needs to keep its journal in this folder; <see cref="Check"/> has made it.</summary>
    /// <param name="folder">The data folder.</param>
    /// <param name="pragmas">More pragmas for each connection, such as <c>PRAGMA max_page_count = 100</c>.</param>
    public static MultiDataOptionsSetup Setup(string folder, string pragmas = "")
    {
        var (setup, options) = (new MultiDataOptionsSetup(), Options(folder, pragmas));
        setup.AddDataOptions(JournalPlugin, options);
        setup.AddDataOptions("akka.persistence.snapshot-store.sql", options);
        return setup;
    }

    internal static DataOptions Options(string folder, string pragmas) => new DataOptions()
        .UseConnectionString("SQLite.MS", ConnectionString(folder))
        .UseInterceptor(new SqliteAccess(ConnectionString(folder), $"{Pragmas} {pragmas}"));

    /// <summary>Makes the file and its tables if they are not there, sets its mode, and checks that it is whole.</summary>
    /// <param name="folder">The data folder.</param>
    /// <param name="owner">Whose it is; a new file, and one of an earlier build, takes the name.</param>
    /// <param name="incarnation">
    /// The last incarnation that ran on the folder; 0 for none. A node that ran before has a journal: without it the node
    /// would start with no memory of its promises.
    /// </param>
    /// <param name="advice">How to go on without a copy of it: see <see cref="LostDisk"/>.</param>
    /// <exception cref="NodeRefusal">It is damaged, somebody else's, no SQLite file, cannot be opened, or is missing though the node ran before.</exception>
    public static void Check(string folder, JournalOwner owner, long incarnation = 0, string? advice = null)
    {
        advice ??= DiskTroubles.StartOver(owner.Node, []);
        var path = Path.Combine(folder, FileName);
        if (incarnation > 0 && !SqliteFile.HasData(path))
        {
            throw new NodeRefusal(Lost(path, owner.Node, SqliteFile.HowLost(path), incarnation, advice));
        }

        SqliteFile.Check(path, ConnectionString(folder), Claim, advice);

        void Claim(SqliteConnection connection)
        {
            Run(connection, Tables);
            if (owner.Claim(connection) is { } other)
            {
                throw new NodeRefusal(Foreign(path, owner.Node, other, advice));
            }
        }
    }

    private static string Lost(string path, string node, string how, long incarnation, string advice) =>
        $"The journal {path} is {how}, but {node} ran before (incarnation {incarnation}) and would forget what it promised. "
        + $"Restore the file. {advice}";

    private static string Foreign(string path, string node, string other, string advice) =>
        $"The journal {path} belongs to {other}, and with it {node} would forget what it promised. Put back the file of {node}. {advice}";

    private static string ConnectionString(string folder) => new SqliteConnectionStringBuilder
    {
        DataSource = Path.Combine(folder, FileName),
        Pooling = true,
    }.ToString();

    private static void Run(IDbConnection connection, string statements)
    {
        using var command = connection.CreateCommand();
        command.CommandText = statements;
        command.ExecuteNonQuery();
    }
}
