using System.Collections.Immutable;
using Akka.Actor;
using Akka.Configuration;
using Akka.Persistence;
using Akka.Persistence.Journal;

namespace ActorLab.Agent;

/// <summary>
/// Runs in the place of a journal that the lab cannot point at a database of its own. It has that journal's section, and so its event
/// adapters, circuit breaker and replay filter. <see cref="StoreClasses"/> says why it is abstract.
/// </summary>
internal abstract class LabJournal : AsyncWriteJournal
{
    private readonly JournalFaults _faults = LabStores.Find().Faults;
    private readonly string _section = Context.Self.Path.Name;
    private readonly EventTable _events;
    private readonly JournalQueries _queries;

    protected LabJournal(Config config)
    {
        _events = new EventTable(new StoreTables((ExtendedActorSystem)Context.System, config));
        _queries = new JournalQueries(_events, AdaptFromJournal);
    }

    public override async Task ReplayMessagesAsync(
        IActorContext context, string persistenceId, long fromSequenceNr, long toSequenceNr, long max,
        Action<IPersistentRepresentation> recoveryCallback)
    {
        foreach (var one in await _events.Of(persistenceId, fromSequenceNr, toSequenceNr, max).ConfigureAwait(false))
        {
            recoveryCallback(one.Event);
        }
    }

    public override Task<long> ReadHighestSequenceNrAsync(string persistenceId, long fromSequenceNr, CancellationToken cancellationToken) =>
        _faults.Read(() => _events.HighestNumber(persistenceId));

    protected override Task<IImmutableList<Exception>> WriteMessagesAsync(
        IEnumerable<AtomicWrite> messages, CancellationToken cancellationToken) =>
        _faults.Write(_section, [.. messages.Select(one => one.PersistenceId)], () => _events.Append(messages));

    protected override Task DeleteMessagesToAsync(string persistenceId, long toSequenceNr, CancellationToken cancellationToken) =>
        _events.Delete(persistenceId, toSequenceNr);

    protected override bool ReceivePluginInternal(object message) => _queries.Answer(message, Context);

    internal sealed class WithTokens(Config config) : LabJournal(config);
}
