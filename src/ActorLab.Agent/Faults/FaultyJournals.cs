using System.Collections.Immutable;
using Akka.Configuration;
using Akka.Persistence;
using Akka.Persistence.Journal;
using Akka.Persistence.Sql.Journal;

namespace ActorLab.Agent;

/// <summary>The application's own SQL journal, under <see cref="JournalFaults"/>.</summary>
internal sealed class FaultySqlJournal(Config config) : SqlWriteJournal(config)
{
    protected override Task<IImmutableList<Exception>> WriteMessagesAsync(
        IEnumerable<AtomicWrite> messages, CancellationToken cancellationToken) =>
        NodeAgent.Current.Journal.Write(() => base.WriteMessagesAsync(messages, cancellationToken));

    public override Task<long> ReadHighestSequenceNrAsync(string persistenceId, long fromSequenceNr, CancellationToken cancellationToken) =>
        NodeAgent.Current.Journal.Read(() => base.ReadHighestSequenceNrAsync(persistenceId, fromSequenceNr, cancellationToken));
}

/// <summary>Akka's in-memory journal, under <see cref="JournalFaults"/>.</summary>
internal sealed class FaultyMemoryJournal : MemoryJournal
{
    private bool _hasWarned;

    protected override Task<IImmutableList<Exception>> WriteMessagesAsync(
        IEnumerable<AtomicWrite> messages, CancellationToken cancellationToken)
    {
        if (!_hasWarned)
        {
            _hasWarned = true;
            StoreOverrides.WarnOfLocalJournal();
        }

        return NodeAgent.Current.Journal.Write(() => base.WriteMessagesAsync(messages, cancellationToken));
    }

    public override Task<long> ReadHighestSequenceNrAsync(string persistenceId, long fromSequenceNr, CancellationToken cancellationToken) =>
        NodeAgent.Current.Journal.Read(() => base.ReadHighestSequenceNrAsync(persistenceId, fromSequenceNr, cancellationToken));
}
