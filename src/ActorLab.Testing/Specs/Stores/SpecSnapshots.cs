using ActorLab.Agent;
using Akka.Actor;
using Akka.Persistence;
using Akka.Persistence.Snapshot;

namespace ActorLab.Testing;

/// <summary>Takes the place of an application's snapshot store in a database. Its snapshots are in <see cref="SpecStores"/>.</summary>
internal sealed class SpecSnapshots : SnapshotStore
{
    private readonly SharedDatabase _database = JournalAccess.Of(Context.System).JournalOf(Context.Self.Path.Name, isLocal: false);
    private readonly ActorSystem _system = Context.System;

    protected override Task<SelectedSnapshot> LoadAsync(
        string persistenceId, SnapshotSelectionCriteria criteria, CancellationToken cancellationToken) =>
        Task.FromResult(_database.ReadSnapshot(_system, persistenceId, criteria)!);

    protected override Task SaveAsync(SnapshotMetadata metadata, object snapshot, CancellationToken cancellationToken)
    {
        _database.AddSnapshot(_system, metadata, snapshot);
        return Task.CompletedTask;
    }

    protected override Task DeleteAsync(SnapshotMetadata metadata, CancellationToken cancellationToken)
    {
        _database.DeleteSnapshot(metadata);
        return Task.CompletedTask;
    }

    protected override Task DeleteAsync(string persistenceId, SnapshotSelectionCriteria criteria, CancellationToken cancellationToken)
    {
        _database.DeleteSnapshots(persistenceId, criteria);
        return Task.CompletedTask;
    }
}
