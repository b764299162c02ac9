using System.Collections.Immutable;
using ActorLab.Agent;
using Akka.Actor;
using Akka.Persistence;
using Akka.Persistence.Journal;

namespace ActorLab.BrowserCluster;

/// <summary>One node's journal plugin over the <see cref="SharedDatabase"/>.</summary>
public sealed class SharedJournal : AsyncWriteJournal
{
    private readonly NodeProcess _process = NodeProcess.Current;
    private readonly ActorSystem _system = Context.System;
    private readonly string _section = Context.Self.Path.Name;
    private readonly SharedDatabase _database = NodeProcess.Current.Stores.DatabaseOf(Context.Self.Path.Name);

    public override Task ReplayMessagesAsync(
        IActorContext context, string persistenceId, long fromSequenceNr, long toSequenceNr, long max,
        Action<IPersistentRepresentation> recoveryCallback)
    {
        _database.ReadEvents(_system, persistenceId, fromSequenceNr, toSequenceNr, max).ForEach(recoveryCallback);
        return Task.CompletedTask;
    }

    public override Task<long> ReadHighestSequenceNrAsync(string persistenceId, long fromSequenceNr, CancellationToken cancellationToken) =>
        _process.Journal.Read(() => Task.FromResult(_database.Of(persistenceId).HighestNumber));

    protected override Task<IImmutableList<Exception>> WriteMessagesAsync(
        IEnumerable<AtomicWrite> messages, CancellationToken cancellationToken) =>
        _process.Journal.Write(_section, [.. messages.Select(write => write.PersistenceId)], () =>
        {
            _database.AppendEvents(_system, messages);
            return Task.FromResult<IImmutableList<Exception>>(null!); // No write is rejected.
        });

    protected override Task DeleteMessagesToAsync(string persistenceId, long toSequenceNr, CancellationToken cancellationToken)
    {
        _database.DeleteEvents(persistenceId, toSequenceNr);
        return Task.CompletedTask;
    }
}
