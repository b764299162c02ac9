using System.Collections.Immutable;
using ActorLab.Core;
using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Persistence;
using Akka.Persistence.Journal;

namespace ActorLab.Testing;

/// <summary>One node's journal plugin over the spec's <see cref="SharedEvents"/>.</summary>
internal sealed class SpecJournal : AsyncWriteJournal
{
    /// <summary>As in a lab: long enough for a reply that did not wait for the write to reach its client.</summary>
    private static readonly TimeSpan ExitAfter = TimeSpan.FromMilliseconds(200);

    private readonly ExtendedActorSystem _system = (ExtendedActorSystem)Context.System;
    private readonly Connection _to = Context.System.Settings.Setup.Get<Connection>().Value;

    /// <summary>The fault that is ending this node. The node's next start is free of it.</summary>
    private JournalTrouble? _fatal;

    public override Task ReplayMessagesAsync(
        IActorContext context, string persistenceId, long fromSequenceNr, long toSequenceNr, long max,
        Action<IPersistentRepresentation> recoveryCallback)
    {
        _to.Events.Database.ReadEvents(_system, persistenceId, fromSequenceNr, toSequenceNr, max).ForEach(recoveryCallback);
        return Task.CompletedTask;
    }

    public override Task<long> ReadHighestSequenceNrAsync(string persistenceId, long fromSequenceNr, CancellationToken cancellationToken)
    {
        Connect();
        return Task.FromResult(_to.Events.Database.Of(persistenceId).HighestNumber);
    }

    protected override async Task<IImmutableList<Exception>> WriteMessagesAsync(
        IEnumerable<AtomicWrite> messages, CancellationToken cancellationToken)
    {
        var trouble = _fatal ?? Connect();
        if (trouble.Stores)
        {
            _to.Events.Database.AppendEvents(_system, messages);
        }

        if (trouble.Exit is { } exit)
        {
            _fatal = trouble;
            _to.Events.Troubles.TryRemove(_to.Node, out _);
            await Task.Delay(ExitAfter, CancellationToken.None).ConfigureAwait(false);
            await exit(_system).ConfigureAwait(false);
            throw new IOException("The node has exited.");
        }

        await Task.Delay(trouble.Delay, cancellationToken).ConfigureAwait(false);
        return null!; // No write is rejected.
    }

    protected override Task DeleteMessagesToAsync(string persistenceId, long toSequenceNr, CancellationToken cancellationToken)
    {
        Connect();
        _to.Events.Database.DeleteEvents(persistenceId, toSequenceNr);
        return Task.CompletedTask;
    }

    /// <summary>Returns the fault in force, unless that is a failure.</summary>
    private JournalTrouble Connect()
    {
        var trouble = _to.Events.Troubles.GetValueOrDefault(_to.Node) ?? new JournalTrouble();
        return trouble.Fails ? throw new IOException("The spec makes this journal fail.") : trouble;
    }

    internal sealed class Connection(SharedEvents events, NodeId node) : Setup
    {
        public SharedEvents Events => events;

        public NodeId Node => node;
    }
}
