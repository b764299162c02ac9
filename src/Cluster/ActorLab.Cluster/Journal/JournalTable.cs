using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace ActorLab.Cluster;

/// <summary>The writes of <see cref="SqliteJournal"/>, on a connection of their own. Each is a transaction, synced when it returns.</summary>
internal sealed class JournalTable(SqliteAccess file) : IDisposable
{
    public const int SliceRows = 256;
    public const int SliceBytes = 2 << 20;

    /// <summary>Twice the size at which SQLite begins its write-ahead log anew. Only a large checkpoint makes it longer.</summary>
    private const int MaxLogBytes = 8 << 20;

    private readonly SqliteConnection _database = file.Open();
    private SqliteCommand? _insert;

    public void Insert(string persistenceId, long number, DiskBatch batch)
    {
        _insert ??= PrepareInsert();
        _insert.Parameters[0].Value = DateTime.UtcNow.Ticks;
        _insert.Parameters[1].Value = persistenceId;
        _insert.Parameters[2].Value = number;
        _insert.Parameters[3].Value = batch.Packed;
        _insert.Parameters[4].Value = JournalSerializer.ManifestOf(batch);
        _insert.ExecuteNonQuery();
    }

    /// <summary>
    /// Deletes the oldest of a disk's events up to a number. As in Akka.Persistence.Sql, the last of them keeps its row,
    /// marked as deleted, because the next event is numbered after it.
    /// </summary>
    /// <returns>Whether the deletion is complete.</returns>
    public bool DeleteSlice(string persistenceId, long through)
    {
        const string last = "(SELECT max(sequence_number) FROM journal WHERE persistence_id = $id AND sequence_number <= $through)";
        using var command = Command($"""
            WITH oldest AS (
              SELECT ordering, sequence_number, length(message) AS bytes FROM journal
              WHERE persistence_id = $id AND sequence_number < {last} ORDER BY sequence_number LIMIT {SliceRows}),
            summed AS (SELECT ordering, sum(bytes) OVER (ORDER BY sequence_number) - bytes AS bytes_before FROM oldest)
            DELETE FROM journal WHERE ordering IN (SELECT ordering FROM summed WHERE bytes_before < {SliceBytes})
            """);
        command.Parameters.AddWithValue("$id", persistenceId);
        command.Parameters.AddWithValue("$through", through);
        if (command.ExecuteNonQuery() > 0)
        {
            return false;
        }

        command.CommandText = $"UPDATE journal SET deleted = 1, message = x'' WHERE persistence_id = $id AND sequence_number = {last}";
        command.ExecuteNonQuery();
        return true;
    }

    /// <summary>Copies the write-ahead log into the database. A failure is ignored, as SQLite ignores its own: the log still has everything.</summary>
    public void CopyLog() => _ = raw.sqlite3_wal_checkpoint(_database.Handle, "main");

    /// <summary>
    /// SQLite reuses the pages of deleted rows, but keeps them in the file. If they are most of it, this rewrites the rest, in one synced
    /// transaction. <c>auto_vacuum</c> would add a page to most commits, and the files of earlier releases do not have it.
    /// </summary>
    public void Shrink()
    {
        var pageBytes = NumberOf("page_size");
        var freeBytes = NumberOf("freelist_count") * pageBytes;
        var usedBytes = (NumberOf("page_count") * pageBytes) - freeBytes;
        var isMostlyFree = freeBytes > usedBytes + CheckpointRule.SlackBytes;
        if (isMostlyFree || new FileInfo($"{_database.DataSource}-wal") is { Exists: true, Length: > MaxLogBytes })
        {
            // The file is cut only when the log is copied into it.
            using var command = Command($"{(isMostlyFree ? "VACUUM;" : "")} PRAGMA wal_checkpoint(TRUNCATE)");
            command.ExecuteNonQuery();
        }
    }

    public void Dispose()
    {
        _insert?.Dispose();
        _database.Dispose();
    }

    private SqliteCommand PrepareInsert()
    {
        // Replays tell by the writer's id whether two wrote at once; a connection is one writer.
        var insert = Command($"""
            INSERT INTO journal (created, deleted, persistence_id, sequence_number, message, tags, manifest, identifier, writer_uuid)
            VALUES ($created, 0, $id, $number, $message, '', $manifest, {JournalSerializer.Id}, '{Guid.NewGuid():N}')
            """);
        insert.Parameters.Add("$created", SqliteType.Integer);
        insert.Parameters.Add("$id", SqliteType.Text);
        insert.Parameters.Add("$number", SqliteType.Integer);
        insert.Parameters.Add("$message", SqliteType.Blob);
        insert.Parameters.Add("$manifest", SqliteType.Text);
        insert.Prepare();
        return insert;
    }

    private long NumberOf(string pragma)
    {
        using var command = Command($"PRAGMA {pragma}");
        return (long)command.ExecuteScalar()!;
    }

    private SqliteCommand Command(string sql) => SqliteAccess.Command(_database, sql);
}
