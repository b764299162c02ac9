using System.Collections.Immutable;
using Akka.Configuration;
using Akka.Persistence;
using Akka.Persistence.Sql.Config;
using Akka.Persistence.Sql.Journal;
using LinqToDB.Data;
using Microsoft.Data.Sqlite;

namespace ActorLab.Cluster;

/// <summary>
/// The journal of Akka.Persistence.Sql with a short way to SQLite: the one event that a disk has under way is inserted by a
/// prepared statement on a connection of its own, in the journal's actor. The library would make a new statement and a
/// transaction for each event, and hand it through a stream and several threads. The rows are the same; all else is the library's.
/// </summary>
public sealed class SqliteJournal(Config config) : SqlWriteJournal(config)
{
    private static readonly IImmutableList<Exception> NothingRejected = ImmutableList.Create<Exception>([null!]);

    private DataConnection? _connection;
    private SqliteCommand? _insert;

    protected override void PostStop()
    {
        Close();
        base.PostStop();
    }

    protected override Task<IImmutableList<Exception>> WriteMessagesAsync(
        IEnumerable<AtomicWrite> messages, CancellationToken cancellationToken)
    {
        var writes = messages.ToList();
        var rows = writes.SelectMany(write => (IEnumerable<IPersistentRepresentation>)write.Payload).ToList();
        if (rows is [{ Payload: DiskBatch batch } row])
        {
            return Insert(row, batch);
        }

        // The library names another writer: rows of both in turn would look like two that wrote at once, and some be passed over.
        Invariant.Require(!rows.Any(other => other.Payload is DiskBatch), "A disk has one event in progress");
        return base.WriteMessagesAsync(writes, cancellationToken);
    }

    private Task<IImmutableList<Exception>> Insert(IPersistentRepresentation row, DiskBatch batch)
    {
        try
        {
            RunQueue.HandOver();
            _insert ??= Open();
            _insert.Parameters[0].Value = DateTime.UtcNow.Ticks;
            _insert.Parameters[1].Value = row.PersistenceId;
            _insert.Parameters[2].Value = row.SequenceNr;
            _insert.Parameters[3].Value = batch.Packed;
            _insert.Parameters[4].Value = JournalSerializer.ManifestOf(batch);
            _insert.ExecuteNonQuery(); // outside a transaction it is one, and synced when this returns
            return Task.FromResult(NothingRejected);
        }
        catch (Exception e)
        {
            Close();
            return Task.FromException<IImmutableList<Exception>>(e);
        }
    }

    private SqliteCommand Open()
    {
        var setup = Context.System.Settings.Setup.Get<MultiDataOptionsSetup>();
        _connection = new DataConnection(
            setup.HasValue && setup.Value.TryGetDataOptionsFor(SqliteStore.JournalPlugin, out var options) && options is not null
                ? options
                : throw new InvalidOperationException($"Nobody said which file {SqliteStore.JournalPlugin} opens."));
        var insert = ((SqliteConnection)_connection.OpenDbConnection()).CreateCommand();
        insert.CommandTimeout = (int)SqliteStore.BusyTimeout.TotalSeconds;

        // Replays tell by the writer's id whether two wrote at once; a connection is one writer.
        insert.CommandText = $"""
            INSERT INTO journal (created, deleted, persistence_id, sequence_number, message, tags, manifest, identifier, writer_uuid)
            VALUES ($created, 0, $id, $number, $message, '', $manifest, {JournalSerializer.Id}, '{Guid.NewGuid():N}')
            """;
        insert.Parameters.Add("$created", SqliteType.Integer);
        insert.Parameters.Add("$id", SqliteType.Text);
        insert.Parameters.Add("$number", SqliteType.Integer);
        insert.Parameters.Add("$message", SqliteType.Blob);
        insert.Parameters.Add("$manifest", SqliteType.Text);
        insert.Prepare();
        return insert;
    }

    private void Close()
    {
        _insert?.Dispose();
        _connection?.Dispose();
        (_insert, _connection) = (null, null);
    }
}
