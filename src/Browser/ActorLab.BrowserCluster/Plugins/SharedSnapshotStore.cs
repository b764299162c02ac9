using ActorLab.Agent;
using Akka.Actor;
using Akka.Persistence;
using Akka.Persistence.Snapshot;

namespace ActorLab.BrowserCluster;

/// <summary>One node's snapshot store. With some settings, sharding saves one and then deletes the events before it.</summary>
internal sealed class SharedSnapshotStore : SnapshotStore
{
    private readonly SharedDatabase _database = NodeProcess.Current.Stores.DatabaseOf(Context.Self.Path.Name);
    private readonly ActorSystem _system = Context.System;

    protected override Task<SelectedSnapshot> LoadAsync(
        string persistenceId, SnapshotSelectionCriteria criteria, CancellationToken cancellationToken)
    {
        var newest = _database.Of(persistenceId).Snapshots.FindLast(row => Matches(row.Metadata, criteria));
        return Task.FromResult(newest is null ? null! : new SelectedSnapshot(newest.Metadata, newest.Value.Read(_system)));
    }

    protected override Task SaveAsync(SnapshotMetadata metadata, object snapshot, CancellationToken cancellationToken)
    {
        _database.Of(metadata.PersistenceId).Snapshots.Add(new StoredSnapshot(metadata, StoredValue.Of(_system, snapshot)));
        return Task.CompletedTask;
    }

    protected override Task DeleteAsync(SnapshotMetadata metadata, CancellationToken cancellationToken)
    {
        _database.Of(metadata.PersistenceId).Snapshots.RemoveAll(row => row.Metadata.SequenceNr == metadata.SequenceNr);
        return Task.CompletedTask;
    }

    protected override Task DeleteAsync(string persistenceId, SnapshotSelectionCriteria criteria, CancellationToken cancellationToken)
    {
        _database.Of(persistenceId).Snapshots.RemoveAll(row => Matches(row.Metadata, criteria));
        return Task.CompletedTask;
    }

    private static bool Matches(SnapshotMetadata saved, SnapshotSelectionCriteria criteria) =>
        saved.SequenceNr >= criteria.MinSequenceNr && saved.SequenceNr <= criteria.MaxSequenceNr
        && saved.Timestamp >= (criteria.MinTimestamp ?? DateTime.MinValue) && saved.Timestamp <= criteria.MaxTimeStamp;
}
