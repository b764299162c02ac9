using System.Collections.Immutable;
using ActorLab.Agent;
using Akka.Persistence;
using Akka.Persistence.Journal;

namespace ActorLab.BrowserPrograms;

/// <summary>Akka's in-memory journal, under the faults of its node.</summary>
internal sealed class LocalJournal : MemoryJournal
{
    private readonly NodeProcess _process = NodeProcess.Current;
    private readonly string _section = Context.Self.Path.Name;
    private readonly bool _hasCluster = Context.System.Settings.HasCluster;

    public override Task<long> ReadHighestSequenceNrAsync(string persistenceId, long fromSequenceNr, CancellationToken cancellationToken) =>
        _process.Journal.Read(() => base.ReadHighestSequenceNrAsync(persistenceId, fromSequenceNr, cancellationToken));

    protected override Task<IImmutableList<Exception>> WriteMessagesAsync(
        IEnumerable<AtomicWrite> messages, CancellationToken cancellationToken)
    {
        if (_hasCluster)
        {
            _process.Stores.Say(LabStores.LocalJournal);
        }

        return _process.Journal.Write(
            _section, [.. messages.Select(write => write.PersistenceId)], () => base.WriteMessagesAsync(messages, cancellationToken));
    }
}
