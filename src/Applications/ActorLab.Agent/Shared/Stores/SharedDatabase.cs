using Akka.Actor;
using Akka.Persistence;
using Akka.Persistence.Journal;
using Akka.Serialization;

namespace ActorLab.Agent;

/// <summary>
/// What all nodes store, in a browser or in a multi-node spec. It outlives them, and no partition cuts a node off from it.
/// The methods for events and snapshots are thread-safe, because the nodes of a spec have threads.
/// </summary>
public sealed class SharedDatabase
{
    public static readonly TimeSpan Latency = TimeSpan.FromMilliseconds(2);

    private readonly Dictionary<string, StoredActor> _actors = [];

    /// <summary>The event with offset 1 comes first. A deleted one leaves null in its place.</summary>
    private readonly List<StoredEvent?> _inOrder = [];

    public IReadOnlyDictionary<string, StoredActor> Actors => _actors;

    /// <summary>The offset of the newest event; 0 if none was written.</summary>
    public long LastOffset => _inOrder.Count;

    public void Erase()
    {
        _actors.Clear();
        _inOrder.Clear();
    }

    /// <summary>The events of all persistence ids after an offset, in the order in which they were written.</summary>
    public List<StoredEvent> After(long offset)
    {
        lock (_actors)
        {
            return [.. _inOrder.Skip(int.CreateSaturating(offset)).OfType<StoredEvent>()];
        }
    }

    public StoredActor Of(string persistenceId)
    {
        lock (_actors)
        {
            return _actors.TryGetValue(persistenceId, out var actor) ? actor : _actors[persistenceId] = new StoredActor();
        }
    }

    public List<IPersistentRepresentation> ReadEvents(ActorSystem system, string persistenceId, long from, long to, long max)
    {
        lock (_actors)
        {
            var wanted = Of(persistenceId).Events.Where(row => row.Number >= from && row.Number <= to).Take(int.CreateSaturating(max));
            return [.. wanted.Select(row => row.Read(system))];
        }
    }

    /// <summary>Like the unique key of an SQL journal, it refuses a second event with the same sequence number.</summary>
    public void AppendEvents(ActorSystem system, IEnumerable<AtomicWrite> writes)
    {
        foreach (var write in writes)
        {
            var rows = ((IEnumerable<IPersistentRepresentation>)write.Payload).Select(written => StoredEvent.Of(system, written)).ToList();
            lock (_actors)
            {
                var stored = Of(write.PersistenceId);
                if (write.LowestSequenceNr <= stored.HighestNumber)
                {
                    throw new InvalidOperationException(
                        $"The journal already has event {write.LowestSequenceNr} of {write.PersistenceId}.");
                }

                foreach (var row in rows)
                {
                    var placed = row with { Offset = LastOffset + 1 };
                    stored.Events.Add(placed);
                    _inOrder.Add(placed);
                }

                stored.HighestNumber = write.HighestSequenceNr;
            }
        }
    }

    public void DeleteEvents(string persistenceId, long through)
    {
        lock (_actors)
        {
            var events = Of(persistenceId).Events;
            foreach (var row in events.Where(row => row.Number <= through))
            {
                _inOrder[(int)row.Offset - 1] = null;
            }

            events.RemoveAll(row => row.Number <= through);
        }
    }

    /// <returns>The newest that matches; null if there is none.</returns>
    public SelectedSnapshot? ReadSnapshot(ActorSystem system, string persistenceId, SnapshotSelectionCriteria criteria)
    {
        lock (_actors)
        {
            var newest = Of(persistenceId).Snapshots.FindLast(row => Matches(row.Metadata, criteria));
            return newest is null ? null : new SelectedSnapshot(newest.Metadata, newest.Value.Read(system));
        }
    }

    public void AddSnapshot(ActorSystem system, SnapshotMetadata metadata, object snapshot)
    {
        lock (_actors)
        {
            Of(metadata.PersistenceId).Snapshots.Add(new StoredSnapshot(metadata, StoredValue.Of(system, snapshot)));
        }
    }

    public void DeleteSnapshot(SnapshotMetadata metadata) =>
        DeleteSnapshots(metadata.PersistenceId, new(metadata.SequenceNr, DateTime.MaxValue, metadata.SequenceNr));

    public void DeleteSnapshots(string persistenceId, SnapshotSelectionCriteria criteria)
    {
        lock (_actors)
        {
            Of(persistenceId).Snapshots.RemoveAll(row => Matches(row.Metadata, criteria));
        }
    }

    private static bool Matches(SnapshotMetadata saved, SnapshotSelectionCriteria criteria) =>
        saved.SequenceNr >= criteria.MinSequenceNr && saved.SequenceNr <= criteria.MaxSequenceNr
        && saved.Timestamp >= (criteria.MinTimestamp ?? DateTime.MinValue) && saved.Timestamp <= criteria.MaxTimeStamp;
}

/// <summary>The rows of one persistence id, the oldest first.</summary>
public sealed class StoredActor
{
    public List<StoredEvent> Events { get; } = [];

    public List<StoredSnapshot> Snapshots { get; } = [];

    /// <summary>It stays when events are deleted.</summary>
    public long HighestNumber { get; set; }
}

public sealed record StoredEvent(string PersistenceId, long Number, string Writer, string AdapterManifest, StoredValue Value)
{
    /// <summary>Its place among all events of the database, from 1.</summary>
    public long Offset { get; init; }

    public string[] Tags { get; init; } = [];

    /// <summary>When it was written, in ticks of UTC.</summary>
    public long Timestamp { get; init; }

    public static StoredEvent Of(ActorSystem system, IPersistentRepresentation written)
    {
        var value = StoredValue.Of(system, written.Payload is Tagged tagged ? tagged.Payload : written.Payload);
        return new StoredEvent(written.PersistenceId, written.SequenceNr, written.WriterGuid, written.Manifest, value)
        {
            Tags = written.Payload is Tagged { Tags: { } tags } ? [.. tags] : [],
            Timestamp = DateTime.UtcNow.Ticks,
        };
    }

    public Persistent Read(ActorSystem system) => new(Value.Read(system), Number, PersistenceId, AdapterManifest, writerGuid: Writer);
}

public sealed record StoredSnapshot(SnapshotMetadata Metadata, StoredValue Value);

/// <summary>An object as its serializer wrote it, so that nodes share no references.</summary>
public sealed record StoredValue(int Serializer, string Manifest, byte[] Bytes)
{
    public static StoredValue Of(ActorSystem system, object value)
    {
        var serializer = system.Serialization.FindSerializerFor(value);
        return new StoredValue(serializer.Identifier, Serialization.ManifestFor(serializer, value), system.Serialization.Serialize(value));
    }

    public object Read(ActorSystem system) => system.Serialization.Deserialize(Bytes, Serializer, Manifest);
}
