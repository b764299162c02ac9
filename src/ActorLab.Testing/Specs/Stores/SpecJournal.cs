using System.Collections.Immutable;
using ActorLab.Agent;
using Akka.Actor;
using Akka.Configuration;
using Akka.Persistence;
using Akka.Persistence.Journal;

namespace ActorLab.Testing;

/// <summary>One node's journal plug-in over the events in <see cref="SpecStores"/>, or over its own.</summary>
/// <param name="config">The plug-in's section.</param>
internal sealed class SpecJournal(Config config) : AsyncWriteJournal
{
    /// <summary>A key in that section: whether the events belong to this start of this node alone.</summary>
    public const string IsLocal = "actorlab-local";

    private readonly ActorSystem _system = Context.System;
    private readonly JournalAccess _access = JournalAccess.Of(Context.System);

    /// <summary>Akka names a journal's actor after its plug-in id.</summary>
    private readonly SharedDatabase _events =
        JournalAccess.Of(Context.System).JournalOf(Context.Self.Path.Name, config.GetBoolean(IsLocal));

    public override Task ReplayMessagesAsync(
        IActorContext context, string persistenceId, long fromSequenceNr, long toSequenceNr, long max,
        Action<IPersistentRepresentation> recoveryCallback)
    {
        _events.ReadEvents(_system, persistenceId, fromSequenceNr, toSequenceNr, max).ForEach(recoveryCallback);
        return Task.CompletedTask;
    }

    public override Task<long> ReadHighestSequenceNrAsync(string persistenceId, long fromSequenceNr, CancellationToken cancellationToken)
    {
        _access.FaultsOf(_system).Connect();
        return Task.FromResult(_events.Of(persistenceId).HighestNumber);
    }

    protected override Task<IImmutableList<Exception>> WriteMessagesAsync(
        IEnumerable<AtomicWrite> messages, CancellationToken cancellationToken) =>
        _access.FaultsOf(_system).Write("", [], () => Append(messages));

    protected override Task DeleteMessagesToAsync(string persistenceId, long toSequenceNr, CancellationToken cancellationToken)
    {
        _access.FaultsOf(_system).Connect();
        _events.DeleteEvents(persistenceId, toSequenceNr);
        return Task.CompletedTask;
    }

    private Task<IImmutableList<Exception>> Append(IEnumerable<AtomicWrite> messages)
    {
        _events.AppendEvents(_system, messages);
        return Task.FromResult<IImmutableList<Exception>>(null!); // No write is rejected.
    }
}
