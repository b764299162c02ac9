using ActorLab.Agent;
using Akka.Actor;
using Akka.Persistence;
using Akka.Persistence.Snapshot;

namespace ActorLab.BrowserCluster;

/// <summary>One node's snapshot store. With some settings, sharding saves one and then deletes the events before it.</summary>
public sealed class SharedSnapshotStore : SnapshotStore
{
    private readonly SharedDatabase _database = NodeProcess.Current.Stores.DatabaseOf(Context.Self.Path.Name);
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
