using Akka.Actor;
using Akka.Persistence;
using Akka.Persistence.Journal;
using Akka.Serialization;

namespace ActorLab.Agent;

/// <summary>
/// What all nodes store, in a browser or in a multi-node spec. It outlives them, and no partition cuts a node off from it.
/// The methods for events are thread-safe, because the nodes of a spec have threads.
/// </summary>
internal sealed class SharedDatabase
{
    public static readonly TimeSpan Latency = TimeSpan.FromMilliseconds(2);

    private readonly Dictionary<string, StoredActor> _actors = [];

    public IReadOnlyDictionary<string, StoredActor> Actors => _actors;

    public void Erase() => _actors.Clear();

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
            return [.. wanted.Select(row => row.Read(system, persistenceId))];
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

                stored.Events.AddRange(rows);
                stored.HighestNumber = write.HighestSequenceNr;
            }
        }
    }

    public void DeleteEvents(string persistenceId, long through)
    {
        lock (_actors)
        {
            Of(persistenceId).Events.RemoveAll(row => row.Number <= through);
        }
    }
}

/// <summary>The rows of one persistence id, the oldest first.</summary>
internal sealed class StoredActor
{
    public List<StoredEvent> Events { get; } = [];

    public List<StoredSnapshot> Snapshots { get; } = [];

    /// <summary>It stays when events are deleted.</summary>
    public long HighestNumber { get; set; }
}

/// <summary>It has no tags, because nothing here queries by tag.</summary>
internal sealed record StoredEvent(long Number, string Writer, string AdapterManifest, StoredValue Value)
{
    public static StoredEvent Of(ActorSystem system, IPersistentRepresentation written)
    {
        var payload = written.Payload is Tagged tagged ? tagged.Payload : written.Payload;
        return new StoredEvent(written.SequenceNr, written.WriterGuid, written.Manifest, StoredValue.Of(system, payload));
    }

    public Persistent Read(ActorSystem system, string persistenceId) =>
        new(Value.Read(system), Number, persistenceId, AdapterManifest, writerGuid: Writer);
}

internal sealed record StoredSnapshot(SnapshotMetadata Metadata, StoredValue Value);

/// <summary>An object as its serializer wrote it, so that nodes share no references.</summary>
internal sealed record StoredValue(int Serializer, string Manifest, byte[] Bytes)
{
    public static StoredValue Of(ActorSystem system, object value)
    {
        var serializer = system.Serialization.FindSerializerFor(value);
        return new StoredValue(serializer.Identifier, Serialization.ManifestFor(serializer, value), system.Serialization.Serialize(value));
    }

    public object Read(ActorSystem system) => system.Serialization.Deserialize(Bytes, Serializer, Manifest);
}
