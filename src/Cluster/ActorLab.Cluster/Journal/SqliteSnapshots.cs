using Akka.Persistence;
using Akka.Persistence.Snapshot;
using Akka.Serialization;
using Microsoft.Data.Sqlite;

namespace ActorLab.Cluster;

/// <summary>Checkpoints in a node's SQLite file, in the rows of Akka.Persistence.Sql's snapshot store.</summary>
internal sealed class SqliteSnapshots : SnapshotStore
{
    private const string Matching = """
        FROM snapshot WHERE persistence_id = $id AND sequence_number BETWEEN $first AND $last AND created BETWEEN $earliest AND $latest
        """;

    private readonly SqliteAccess _file = SqliteAccess.Of(Context.System);
    private readonly Serialization _serialization = Context.System.Serialization;

    protected override Task<SelectedSnapshot?> LoadAsync(
        string persistenceId, SnapshotSelectionCriteria criteria, CancellationToken cancellationToken) => _file.Run(
        $"SELECT sequence_number, created, snapshot, serializer_id, manifest {Matching} ORDER BY sequence_number DESC LIMIT 1",
        ParametersOf(persistenceId, criteria),
        command =>
        {
            using var row = command.ExecuteReader();
            return row.Read()
                ? new SelectedSnapshot(
                    new SnapshotMetadata(persistenceId, row.GetInt64(0), new DateTime(row.GetInt64(1), DateTimeKind.Utc)),
                    _serialization.Deserialize(row.GetFieldValue<byte[]>(2), row.GetInt32(3), $"{row[4]}"))
                : null;
        });

    protected override Task SaveAsync(SnapshotMetadata metadata, object snapshot, CancellationToken cancellationToken) => _file.Run(
        """
        INSERT OR REPLACE INTO snapshot (persistence_id, sequence_number, created, snapshot, manifest, serializer_id)
        VALUES ($id, $number, $created, $snapshot, $manifest, $serializer)
        """,
        [new("$id", metadata.PersistenceId), new("$number", metadata.SequenceNr), new("$created", metadata.Timestamp.Ticks)],
        command =>
        {
            // Packing a large disk takes long, so it is done here and not in the store's actor.
            var serializer = _serialization.FindSerializerFor(snapshot);
            command.Parameters.AddWithValue("$snapshot", _serialization.Serialize(snapshot));
            command.Parameters.AddWithValue("$manifest", Serialization.ManifestFor(serializer, snapshot));
            command.Parameters.AddWithValue("$serializer", serializer.Identifier);
            return command.ExecuteNonQuery();
        });

    protected override Task DeleteAsync(SnapshotMetadata metadata, CancellationToken cancellationToken) => DeleteAsync(
        metadata.PersistenceId,
        new SnapshotSelectionCriteria(
            metadata.SequenceNr, metadata.Timestamp == DateTime.MinValue ? DateTime.MaxValue : metadata.Timestamp, metadata.SequenceNr),
        cancellationToken);

    protected override Task DeleteAsync(string persistenceId, SnapshotSelectionCriteria criteria, CancellationToken cancellationToken) =>
        _file.Run($"DELETE {Matching}", ParametersOf(persistenceId, criteria), command => command.ExecuteNonQuery());

    private static SqliteParameter[] ParametersOf(string persistenceId, SnapshotSelectionCriteria criteria) =>
    [
        new("$id", persistenceId),
        new("$first", criteria.MinSequenceNr),
        new("$last", criteria.MaxSequenceNr),
        new("$earliest", criteria.MinTimestamp?.Ticks ?? 0),
        new("$latest", criteria.MaxTimeStamp.Ticks),
    ];
}
