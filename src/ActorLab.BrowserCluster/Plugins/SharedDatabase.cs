using Akka.Actor;
using Akka.Persistence;
using Akka.Serialization;

namespace ActorLab.BrowserCluster;

/// <summary>What all nodes store. It outlives them, and no partition cuts a node off from it.</summary>
internal sealed class SharedDatabase
{
    public static readonly TimeSpan Latency = TimeSpan.FromMilliseconds(2);

    private readonly Dictionary<string, StoredActor> _actors = [];

    public IReadOnlyDictionary<string, StoredActor> Actors => _actors;

    public void Erase() => _actors.Clear();

    public StoredActor Of(string persistenceId)
    {
        if (!_actors.TryGetValue(persistenceId, out var actor))
        {
            actor = new StoredActor();
            _actors[persistenceId] = actor;
        }

        return actor;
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

internal sealed record StoredEvent(long Number, string Writer, StoredValue Value);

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
