using Akka.Actor;
using Akka.Configuration;
using Akka.Persistence;
using Akka.Persistence.Snapshot;

namespace ActorLab.Agent;

/// <summary>What <see cref="LabJournal"/> is for journals.</summary>
internal abstract class LabSnapshotStore(Config config) : SnapshotStore
{
    private const string Matching =
        "from snapshots where store = @p0 and id = @p1 and number between @p2 and @p3 and ticks between @p4 and @p5";

    private readonly StoreTables _tables = new((ExtendedActorSystem)Context.System, config);

    protected override Task<SelectedSnapshot?> LoadAsync(
        string persistenceId, SnapshotSelectionCriteria criteria, CancellationToken cancellationToken) =>
        _tables.InOrder(session => session.Rows(
            row => new SelectedSnapshot(
                new SnapshotMetadata(persistenceId, row.GetInt64(3), new DateTime(row.GetInt64(4), DateTimeKind.Utc)),
                _tables.Deserialize(row)),
            $"select {StoreTables.PayloadColumns}, number, ticks {Matching} order by number desc limit 1",
            ValuesOf(persistenceId, criteria)).FirstOrDefault());

    protected override Task SaveAsync(SnapshotMetadata metadata, object snapshot, CancellationToken cancellationToken)
    {
        var payload = _tables.Serialize(snapshot);
        return _tables.InOrder(session => session.Execute(
            $"insert into snapshots (store, id, number, ticks, {StoreTables.PayloadColumns}) values (@p0, @p1, @p2, @p3, @p4, @p5, @p6) "
            + "on conflict (store, id, number) do update set ticks = @p3, serializer = @p4, manifest = @p5, payload = @p6",
            _tables.Key, metadata.PersistenceId, metadata.SequenceNr, metadata.Timestamp.Ticks,
            payload.Serializer, payload.Manifest, payload.Bytes));
    }

    protected override Task DeleteAsync(SnapshotMetadata metadata, CancellationToken cancellationToken)
    {
        var latest = metadata.Timestamp == DateTime.MinValue ? DateTime.MaxValue : metadata.Timestamp;
        return Delete(metadata.PersistenceId, new SnapshotSelectionCriteria(metadata.SequenceNr, latest, metadata.SequenceNr));
    }

    protected override Task DeleteAsync(string persistenceId, SnapshotSelectionCriteria criteria, CancellationToken cancellationToken) =>
        Delete(persistenceId, criteria);

    private Task<int> Delete(string id, SnapshotSelectionCriteria criteria) =>
        _tables.InOrder(session => session.Execute($"delete {Matching}", ValuesOf(id, criteria)));

    private object[] ValuesOf(string id, SnapshotSelectionCriteria criteria) =>
        [_tables.Key, id, criteria.MinSequenceNr, criteria.MaxSequenceNr, criteria.MinTimestamp?.Ticks ?? 0, criteria.MaxTimeStamp.Ticks];

    internal sealed class WithTokens(Config config) : LabSnapshotStore(config);
}
