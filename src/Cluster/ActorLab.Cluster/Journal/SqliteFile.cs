using Microsoft.Data.Sqlite;

namespace ActorLab.Cluster;

/// <summary>What every SQLite file of a lab is checked for before it is used: see docs/cluster/lost-disk.md.</summary>
internal static class SqliteFile
{
    public static bool HasData(string path) => new FileInfo(path) is { Exists: true, Length: > 0 };

    /// <summary>Of a file without data: <c>empty</c> or <c>missing</c>.</summary>
    public static string HowLost(string path) => File.Exists(path) ? "empty" : "missing";

    /// <param name="path">The file.</param>
    /// <param name="connectionString">Of that file.</param>
    /// <param name="checkContent">Gets the connection once the file is known to be whole.</param>
    /// <param name="advice">How to go on without a copy of it.</param>
    /// <exception cref="NodeRefusal">It is damaged, no SQLite file, or cannot be opened.</exception>
    public static void Check(string path, string connectionString, Action<SqliteConnection> checkContent, string advice)
    {
        // The log comes first, because opening the file drops what SQLite cannot read of it.
        // A log that another node is writing can look broken once. Real damage is the same when it is read again.
        if (WriteAheadLog.DamageOf($"{path}-wal") is { } damage && WriteAheadLog.DamageOf($"{path}-wal") == damage)
        {
            throw new NodeRefusal(Damaged(damage));
        }

        try
        {
            using var connection = Open(connectionString);
            using var command = connection.CreateCommand();

            // quick_check does not compare indexes with their tables, and rows are found by the index alone.
            command.CommandText = "PRAGMA integrity_check(1)";
            var answer = command.ExecuteScalar() as string;
            if (answer != "ok")
            {
                throw new NodeRefusal(Damaged(answer ?? "no answer"));
            }

            checkContent(connection);
        }
        catch (SqliteException e) when (DiskTroubles.Of(e) == DiskTrouble.Damaged)
        {
            throw new NodeRefusal(Damaged(e.Message), e);
        }
        catch (SqliteException e)
        {
            throw new NodeRefusal($"The journal {path} cannot be opened: {e.Message} Check that this user may write there and that the disk has room.", e);
        }

        string Damaged(string what) => $"The journal {path} is damaged ({what.ReplaceLineEndings(" ")}). Restore a copy. {advice}";
    }

    /// <summary>Connects, with a write-ahead log that is synced on every commit.</summary>
    public static SqliteConnection Open(string connectionString)
    {
        var connection = new SqliteConnection(connectionString);
        try
        {
            connection.Open();
            using var command = connection.CreateCommand();
            command.CommandText = $"{SqliteStore.Pragmas} PRAGMA journal_mode = WAL;";
            command.ExecuteNonQuery();
            return connection;
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }
}
