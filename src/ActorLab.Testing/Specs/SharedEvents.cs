using System.Collections.Concurrent;
using ActorLab.BrowserCluster;
using ActorLab.Core;
using Akka.Actor;

namespace ActorLab.Testing;

/// <summary>The fault of one node's journal.</summary>
internal sealed record JournalTrouble
{
    public bool Fails { get; init; }

    public bool Stores { get; init; } = true;

    public TimeSpan Delay { get; init; }

    /// <summary>Ends the node at its next write; null if it lives on.</summary>
    public Func<ActorSystem, Task>? Exit { get; init; }
}

/// <summary>The database of a spec's persistent actors, and the faults on each node's way to it.</summary>
internal sealed class SharedEvents
{
    public SharedDatabase Database { get; } = new();

    public ConcurrentDictionary<NodeId, JournalTrouble> Troubles { get; } = [];
}
