using ActorLab.Core;
using MemoryPack;

namespace ActorLab.Algorithms.Quorum;

public enum RequestPhase : byte
{
    /// <summary>Looks for the newest copy.</summary>
    Query,

    /// <summary>Puts a copy on W nodes.</summary>
    Store,

    /// <summary>The read is answered. Replies that are still to come may show a replica that is behind.</summary>
    Repair,

    /// <summary>A sloppy write is answered. Each home that stays silent still gets a stand-in.</summary>
    Hint,
}

/// <summary>An operation in progress.</summary>
/// <param name="Id">What replies carry.</param>
/// <param name="Command">What the user asked for.</param>
/// <param name="Asked">Each node that was asked, and the home that it answers for: itself, unless it is a stand-in.</param>
/// <param name="Left">How much longer the user waits; null for no limit.</param>
public sealed record QuorumRequest(RequestId Id, QuorumCommand Command, Map<NodeId, NodeId> Asked, TimeSpan? Left)
{
    public RequestPhase Phase { get; init; }

    /// <summary>The newest copy so far, or the one that is being stored.</summary>
    public Copy Newest { get; init; } = Copy.None;

    /// <summary>The nodes that have replied in this phase.</summary>
    public Set<NodeId> Replied { get; init; }

    /// <summary>Those of them that hold an older copy than the newest.</summary>
    public Set<NodeId> Behind { get; init; }

    public int Retries { get; init; }

    /// <summary>The homes for which neither they nor a stand-in have replied in this phase.</summary>
    internal Set<NodeId> SilentHomes => Asked.Values.ToSet().Except(Replied.Select(node => Asked[node]));

    public bool IsWrite => Command.Value is not null;

    /// <summary>A write asks W nodes in both phases, so one that cannot reach them is refused before it changes anything.</summary>
    public int Needed => IsWrite || Phase == RequestPhase.Store ? Command.Level.Write : Command.Level.Read;

    public QuorumRequest After(NodeId replica, Copy copy) => this with
    {
        Replied = Replied.Add(replica),
        Newest = Copy.Newer(Newest, copy),
        Behind = copy.Version.IsAfter(Newest.Version) ? Replied : Newest.Version.IsAfter(copy.Version) ? Behind.Add(replica) : Behind,
    };
}

/// <param name="Life">How often the coordinator has booted.</param>
[MemoryPackable]
public sealed partial record CoordinatorDisk(long Life);

/// <param name="Disk">The part that survives a crash.</param>
/// <param name="Open">By operation.</param>
public sealed record CoordinatorState(CoordinatorDisk Disk, Map<long, QuorumRequest> Open) : IOnDisk<CoordinatorDisk>
{
    /// <summary>The request that a reply belongs to; null if it is over, or this node has been counted.</summary>
    public QuorumRequest? Awaiting(RequestId id, NodeId node) =>
        Open.Find(id.Operation) is { } request && request.Id == id && request.Asked.ContainsKey(node) && !request.Replied.Contains(node) ? request : null;

    public CoordinatorState With(QuorumRequest request) => this with { Open = Open.Set(request.Id.Operation, request) };
}
