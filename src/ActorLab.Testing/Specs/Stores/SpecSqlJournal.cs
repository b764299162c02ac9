using System.Collections.Immutable;
using Akka.Actor;
using Akka.Configuration;
using Akka.Persistence;
using Akka.Persistence.Sql.Journal;

namespace ActorLab.Testing;

/// <summary>The journal of Akka.Persistence.Sql, under the conductor's faults.</summary>
internal sealed class SpecSqlJournal(Config config) : SqlWriteJournal(config)
{
    private readonly ActorSystem _system = Context.System;
    private readonly JournalAccess _access = JournalAccess.Of(Context.System);

    public override Task<long> ReadHighestSequenceNrAsync(string persistenceId, long fromSequenceNr, CancellationToken cancellationToken)
    {
        _access.FaultsOf(_system).Connect();
        return base.ReadHighestSequenceNrAsync(persistenceId, fromSequenceNr, cancellationToken);
    }

    protected override Task<IImmutableList<Exception>> WriteMessagesAsync(
        IEnumerable<AtomicWrite> messages, CancellationToken cancellationToken) =>
        _access.FaultsOf(_system).Write("", [], () => base.WriteMessagesAsync(messages, cancellationToken));

    protected override Task DeleteMessagesToAsync(string persistenceId, long toSequenceNr, CancellationToken cancellationToken)
    {
        _access.FaultsOf(_system).Connect();
        return base.DeleteMessagesToAsync(persistenceId, toSequenceNr, cancellationToken);
    }
}
