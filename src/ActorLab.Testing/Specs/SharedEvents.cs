using System.Collections.Concurrent;
using ActorLab.Core;
using Akka.Actor;

namespace ActorLab.Testing;

/// <summary>An event as its serializer wrote it.</summary>
internal sealed record SharedEvent(long Number, string Writer, string AdapterManifest, int Serializer, string Manifest, byte[] Bytes);

/// <summary>The fault of one node's journal.</summary>
internal sealed record JournalTrouble
{
    public bool Fails { get; init; }

    public bool Stores { get; init; } = true;

    public TimeSpan Delay { get; init; }

    /// <summary>Ends the node at its next write; null if it lives on.</summary>
    public Func<ActorSystem, Task>? Exit { get; init; }
}

/// <summary>The database of a spec's persistent actors. All nodes reach it, and it outlives them.</summary>
internal sealed class SharedEvents
{
    private readonly Lock _lock = new();
    private readonly Dictionary<string, (long Highest, Seq<SharedEvent> Events)> _streams = [];

    public ConcurrentDictionary<NodeId, JournalTrouble> Troubles { get; } = [];

    public (long Highest, Seq<SharedEvent> Events) Of(string persistenceId)
    {
        lock (_lock)
        {
            return _streams.GetValueOrDefault(persistenceId);
        }
    }

    /// <summary>Like the unique key of an SQL journal, it refuses a second event with the same sequence number.</summary>
    public void Append(string persistenceId, Seq<SharedEvent> added)
    {
        lock (_lock)
        {
            var (highest, events) = Of(persistenceId);
            if (added[0].Number <= highest)
            {
                throw new InvalidOperationException($"The journal already has event {added[0].Number} of {persistenceId}.");
            }

            _streams[persistenceId] = (added[^1].Number, events.AddRange(added));
        }
    }

    public void Delete(string persistenceId, long through)
    {
        lock (_lock)
        {
            var (highest, events) = Of(persistenceId);
            _streams[persistenceId] = (highest, [.. events.Where(stored => stored.Number > through)]);
        }
    }
}
