using System.Collections.Immutable;
using Akka;
using Akka.Actor;
using Akka.Configuration;
using Akka.Event;
using Akka.Persistence;
using Akka.Persistence.Sql.Journal;
using Microsoft.Data.Sqlite;

namespace ActorLab.Cluster;

/// <summary>
/// The journal of Akka.Persistence.Sql with a short way to SQLite: plain statements on the library's rows. The one event that a disk has
/// under way is inserted in the journal's actor. The library starts only when some other actor persists an event.
/// </summary>
/// <remarks>
/// The library costs over a third of a single client's write, and almost a fifth of a node's start. Either side can read what the other
/// wrote. The price is that a node's roles wait for each other's syncs, and that a hanging write ignores <c>call-timeout</c>.
/// </remarks>
public sealed class SqliteJournal(Config config) : SqlWriteJournal(config)
{
    /// <summary>
    /// SQLite copies its write-ahead log into the database inside the commit that brings it to 4 MB, and every client waits for that.
    /// Smaller copies, made after a write is acknowledged, mostly fit between two batches. Small writes are left to SQLite:
    /// they touch the same few pages, so there is little to copy.
    /// </summary>
    private const int CopyLogAfterBytes = 384 << 10;

    private static readonly IImmutableList<Exception> NothingRejected = ImmutableList.Create<Exception>([null!]);

    private readonly IActorRef _self = Context.Self;
    private readonly SqliteAccess _file = SqliteAccess.Of(Context.System);
    private JournalTable? _table;
    private long _uncopiedBytes;

    /// <summary>Ends when all that was handed to the library is written; null until the library has started.</summary>
    private volatile Task? _libraryWrites;

    private JournalTable Table => _table ??= new JournalTable(_file);

    public override async Task<long> ReadHighestSequenceNrAsync(
        string persistenceId, long fromSequenceNr, CancellationToken cancellationToken)
    {
        await (_libraryWrites ?? Task.CompletedTask).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var highest = await _file.Run(
            "SELECT ifnull(max(sequence_number), 0) FROM journal WHERE persistence_id = $id",
            [new("$id", persistenceId)],
            command => (long)command.ExecuteScalar()!).ConfigureAwait(false);

        // A boot asks from its checkpoint on, and a deletion only marks the event that the checkpoint ends with.
        return highest >= fromSequenceNr
            ? highest
            : throw new DamagedDisk($"its event {fromSequenceNr}, the last in its checkpoint, is missing, so later ones may be too");
    }

    public override Task ReplayMessagesAsync(
        IActorContext context, string persistenceId, long fromSequenceNr, long toSequenceNr, long max,
        Action<IPersistentRepresentation> recoveryCallback) => _file.Run(
        """
        SELECT sequence_number, message, identifier, manifest, writer_uuid, created FROM journal
        WHERE persistence_id = $id AND sequence_number BETWEEN $first AND $last AND NOT deleted ORDER BY sequence_number LIMIT $most
        """,
        [new("$id", persistenceId), new("$first", fromSequenceNr), new("$last", toSequenceNr), new("$most", max)],
        command =>
        {
            using var row = command.ExecuteReader();
            while (row.Read())
            {
                var payload = context.System.Serialization.Deserialize(row.GetFieldValue<byte[]>(1), row.GetInt32(2), $"{row[3]}");
                recoveryCallback(
                    new Persistent(payload, row.GetInt64(0), persistenceId, writerGuid: row[4] as string, timestamp: row.GetInt64(5)));
            }

            return Done.Instance;
        });

    /// <summary>Has a system's journal give the free pages of its file back. Any other journal is left alone.</summary>
    /// <param name="system">Says which journal it has.</param>
    /// <param name="journal">That journal's actor.</param>
    /// <param name="waiters">Completed afterwards.</param>
    internal static void ShrinkFile(ActorSystem system, IActorRef journal, List<TaskCompletionSource> waiters)
    {
        var settings = system.Settings.Config;
        var type = settings.GetString($"{settings.GetString("akka.persistence.journal.plugin")}.class", "");
        if (type.StartsWith($"{typeof(SqliteJournal).FullName},", StringComparison.Ordinal))
        {
            journal.Tell(new Shrink(waiters));
        }
        else
        {
            waiters.ForEach(waiter => waiter.TrySetResult());
        }
    }

    /// <summary>The library's start is left to the first event that needs it.</summary>
    protected override void PreStart()
    {
    }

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
        if (_libraryWrites is null)
        {
            base.PreStart();
        }

        var written = base.WriteMessagesAsync(writes, cancellationToken);
        _libraryWrites = _libraryWrites is { IsCompleted: false } earlier ? Task.WhenAll(earlier, written) : written;
        return written;
    }

    /// <summary>Deletes a slice at a time, with writes in between. Deleting 64 MB at once would stall every client for tenths of a second.</summary>
    protected override Task DeleteMessagesToAsync(string persistenceId, long toSequenceNr, CancellationToken cancellationToken)
    {
        var deletion = new Deletion(persistenceId, toSequenceNr, cancellationToken);
        _self.Tell(deletion);
        return deletion.Done.Task;
    }

    protected override bool ReceivePluginInternal(object message)
    {
        switch (message)
        {
            case Deletion deletion:
                DeleteSlice(deletion);
                return true;
            case CopyLog:
                RunQueue.HandOver();
                _table?.CopyLog();
                return true;
            case Shrink shrink:
                TryShrink();
                shrink.Waiters.ForEach(waiter => waiter.TrySetResult());
                return true;
            default:
                return base.ReceivePluginInternal(message);
        }
    }

    private Task<IImmutableList<Exception>> Insert(IPersistentRepresentation row, DiskBatch batch)
    {
        try
        {
            RunQueue.HandOver();
            Table.Insert(row.PersistenceId, row.SequenceNr, batch);
            _uncopiedBytes += batch.Packed.Length;
            if (_uncopiedBytes >= CopyLogAfterBytes)
            {
                _uncopiedBytes = 0;
                _self.Tell(new CopyLog());
            }

            return Task.FromResult(NothingRejected);
        }
        catch (Exception e)
        {
            Close();
            return Task.FromException<IImmutableList<Exception>>(e);
        }
    }

    private void DeleteSlice(Deletion deletion)
    {
        try
        {
            RunQueue.HandOver();
            if (deletion.GivenUp.IsCancellationRequested)
            {
                deletion.Done.SetCanceled(deletion.GivenUp); // the disk asks again for the rest
            }
            else if (Table.DeleteSlice(deletion.PersistenceId, deletion.Through))
            {
                deletion.Done.SetResult();
            }
            else
            {
                _self.Tell(deletion);
            }
        }
        catch (Exception e)
        {
            Close();
            deletion.Done.SetException(e);
        }
    }

    private void TryShrink()
    {
        try
        {
            RunQueue.HandOver();
            Table.Shrink();
        }
        catch (Exception e) when (e is SqliteException or IOException)
        {
            Close();
            Context.GetLogger().Warning("{File} could not be made smaller, and is unchanged: {Reason}", SqliteStore.FileName, e.Message);
        }
    }

    private void Close()
    {
        _table?.Dispose();
        _table = null;
    }

    private sealed record CopyLog : INoSerializationVerificationNeeded;

    private sealed record Shrink(List<TaskCompletionSource> Waiters) : INoSerializationVerificationNeeded, IDeadLetterSuppression;

    private sealed record Deletion(string PersistenceId, long Through, CancellationToken GivenUp) : INoSerializationVerificationNeeded
    {
        public TaskCompletionSource Done { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
