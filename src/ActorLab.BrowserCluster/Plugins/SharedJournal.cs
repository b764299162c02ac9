using System.Collections.Immutable;
using Akka.Actor;
using Akka.Persistence;
using Akka.Persistence.Journal;

namespace ActorLab.BrowserCluster;

/// <summary>Like the unique key of an SQL journal, it refuses a second event with the same sequence number.</summary>
internal sealed class SharedJournal : AsyncWriteJournal
{
    private readonly NodeProcess _process = NodeProcess.Current;
    private readonly ActorSystem _system = Context.System;
    private readonly string _section = Context.Self.Path.Name;

    public override Task ReplayMessagesAsync(
        IActorContext context, string persistenceId, long fromSequenceNr, long toSequenceNr, long max,
        Action<IPersistentRepresentation> recoveryCallback)
    {
        var wanted = _process.Database.Of(persistenceId).Events.Where(row => row.Number >= fromSequenceNr && row.Number <= toSequenceNr);
        foreach (var row in wanted.Take(int.CreateSaturating(max)))
        {
            recoveryCallback(new Persistent(row.Value.Read(_system), row.Number, persistenceId, writerGuid: row.Writer));
        }

        return Task.CompletedTask;
    }

    public override Task<long> ReadHighestSequenceNrAsync(string persistenceId, long fromSequenceNr, CancellationToken cancellationToken) =>
        _process.Journal.Read(() => Task.FromResult(_process.Database.Of(persistenceId).HighestNumber));

    protected override Task<IImmutableList<Exception>> WriteMessagesAsync(
        IEnumerable<AtomicWrite> messages, CancellationToken cancellationToken) =>
        _process.Journal.Write(_section, [.. messages.Select(write => write.PersistenceId)], () =>
        {
            foreach (var write in messages)
            {
                Append(write);
            }

            return Task.FromResult<IImmutableList<Exception>>(null!); // No write is rejected.
        });

    protected override Task DeleteMessagesToAsync(string persistenceId, long toSequenceNr, CancellationToken cancellationToken)
    {
        _process.Database.Of(persistenceId).Events.RemoveAll(row => row.Number <= toSequenceNr);
        return Task.CompletedTask;
    }

    /// <summary>Nothing here queries by tag.</summary>
    private static object EventOf(IPersistentRepresentation written) => written.Payload is Tagged tagged ? tagged.Payload : written.Payload;

    private void Append(AtomicWrite write)
    {
        var stored = _process.Database.Of(write.PersistenceId);
        if (write.LowestSequenceNr <= stored.HighestNumber)
        {
            throw new InvalidOperationException($"The journal already has event {write.LowestSequenceNr} of {write.PersistenceId}.");
        }

        var rows = ((IEnumerable<IPersistentRepresentation>)write.Payload)
            .Select(written => new StoredEvent(written.SequenceNr, written.WriterGuid, StoredValue.Of(_system, EventOf(written)))).ToList();
        stored.Events.AddRange(rows);
        stored.HighestNumber = write.HighestSequenceNr;
    }
}
