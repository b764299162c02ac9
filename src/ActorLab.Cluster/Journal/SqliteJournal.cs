using System.Collections.Immutable;
using Akka.Actor;
using Akka.Configuration;
using Akka.Persistence;
using Akka.Persistence.Sql.Config;
using Akka.Persistence.Sql.Journal;

namespace ActorLab.Cluster;

/// <summary>
/// The journal of Akka.Persistence.Sql with a short way to SQLite: the one event that a disk has under way is inserted by a
/// prepared statement on a connection of its own, in the journal's actor. The library would make a new statement and a
/// transaction for each event, and hand it through a stream and several threads. The rows are the same, and the library reads them.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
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
    private JournalTable? _table;
    private long _uncopiedBytes;

    private JournalTable Table => _table ??= new JournalTable(
        Context.System.Settings.Setup.Get<MultiDataOptionsSetup>() is { HasValue: true } setup
        && setup.Value.TryGetDataOptionsFor(SqliteStore.JournalPlugin, out var options) && options is not null
            ? options
            : throw new InvalidOperationException($"Nobody said which file {SqliteStore.JournalPlugin} opens."));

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

    private void Close()
    {
        _table?.Dispose();
        _table = null;
    }

    private sealed record CopyLog : INoSerializationVerificationNeeded;

    private sealed record Deletion(string PersistenceId, long Through, CancellationToken GivenUp) : INoSerializationVerificationNeeded
    {
        public TaskCompletionSource Done { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
