using System.Runtime.CompilerServices;
using Akka.Actor;
using Akka.Routing;

namespace ActorLab.Agent;

/// <summary>
/// Gives each actor its <see cref="ActorPlace"/> when it is first seen. It knows Akka's modules by the names of their classes.
/// </summary>
internal sealed class WatchedActors(IRecordedHost host)
{
    /// <summary>Messages to an actor that has stopped still find its place, if fewer than this many have stopped since.</summary>
    private const int MaxStopped = 500;
    private const int MaxUnknownPaths = 2_000;
    private const int RecentSlots = 2_048;

    /// <summary>By their hash codes. A browser interprets this code, and a dictionary takes it several times as long.</summary>
    private readonly WatchedActor?[] _recent = new WatchedActor?[RecentSlots];
    private readonly Dictionary<object, WatchedActor> _byReference = new(ReferenceEqualityComparer.Instance);
    private readonly Dictionary<long, ActorPlace> _byUid = [];
    private readonly Dictionary<string, ActorPlace> _byPath = [];
    private readonly Dictionary<string, ActorPlace> _unknown = [];
    private readonly Dictionary<string, ActorPlace> _code = [];
    private readonly Queue<WatchedActor> _stopped = new();
    private int _lastId;

    public List<WatchedActor> Streams { get; } = [];

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public WatchedActor Of(ActorRefWithCell actor)
    {
        var slot = RuntimeHelpers.GetHashCode(actor) & (RecentSlots - 1);
        return _recent[slot] is { } recent && (object)recent.Self == actor ? recent : _recent[slot] = LookUp(actor);
    }

    public ActorPlace CodeOn(string node) =>
        _code.TryGetValue(node, out var place) ? place : _code[node] = new(++_lastId, node, "", "code", PlaceKind.Code, "", null);

    /// <param name="node">Where it is.</param>
    /// <param name="path">Of a reference to another node, or of one that leads nowhere.</param>
    /// <param name="below">What a selection adds to that path.</param>
    public ActorPlace At(string node, ActorPath path, SelectionPathElement[]? below = null)
    {
        if (below is null && path.Uid != ActorCell.UndefinedUid && _byUid.TryGetValue(path.Uid, out var place) && place.Node == node)
        {
            return place;
        }

        var text = path.ToStringWithoutAddress();
        if (below is not null)
        {
            text = $"{text.TrimEnd('/')}/{string.Join('/', (IEnumerable<SelectionPathElement>)below)}";
        }

        var key = node + text;
        if (_byPath.TryGetValue(key, out place) || _unknown.TryGetValue(key, out place))
        {
            return place;
        }

        if (_unknown.Count == MaxUnknownPaths)
        {
            _unknown.Clear();
        }

        var name = text == "/deadLetters" ? "dead letters" : Uri.UnescapeDataString(text.Split('/')[^1]);
        return _unknown[key] = new ActorPlace(++_lastId, node, text, name, PlaceKind.Nowhere, "", null);
    }

    public void Stop(WatchedActor actor)
    {
        actor.HasStopped = true;
        actor.Cell = null;
        actor.Instance = null;
        Streams.Remove(actor);
        _stopped.Enqueue(actor);
        if (_stopped.Count > MaxStopped)
        {
            Forget(_stopped.Dequeue());
        }
    }

    public void EndNode(string node)
    {
        Streams.RemoveAll(actor => actor.Place.Node == node);
        _byReference.Values.Where(actor => actor.Place.Node == node).ToList().ForEach(Forget);
    }

    private static bool Inherits(Type? type, string name) => type is not null && (type.Name == name || Inherits(type.BaseType, name));

    private static string NameOf(ActorPath path, PlaceKind kind, Type? type)
    {
        var name = ActorTree.NameOf(path);
        return kind switch
        {
            PlaceKind.Region => $"{name} region",
            PlaceKind.Shard => $"shard {name}",
            PlaceKind.Journal => Inherits(type, "SnapshotStore") ? "snapshots" : "journal",
            PlaceKind.Stream => "stream",
            PlaceKind.Router when name.StartsWith('$') => $"router {name}",
            _ when name.StartsWith('$') && type is not null => $"{ObjectText.NameOf(type)} {name}",
            _ when type?.Name == "DistributedPubSubMediator" => "mediator",
            _ when type?.Name.EndsWith("ShardCoordinator", StringComparison.Ordinal) == true => "coordinator",
            _ => name,
        };
    }

    private WatchedActor LookUp(ActorRefWithCell actor) => _byReference.TryGetValue(actor, out var known) ? known : Add(actor);

    private WatchedActor Add(ActorRefWithCell reference)
    {
        var cell = reference.Underlying;
        var path = reference.Path;
        var type = cell is ActorCell { IsTerminated: true } ? null : cell.Props.Type; // An unstarted cell would take a lock.
        var parent = path.Depth > 2 && cell.Parent is ActorRefWithCell above ? Of(above) : null;
        var kind = KindOf(cell, path, type, parent);

        // These two only keep the regions and the streams of a node.
        var isHidden = parent?.Place.Type is "ClusterShardingGuardian" or "StreamSupervisor";
        var shownType = kind == PlaceKind.Router ? cell.Props.RouterConfig.GetType() : type;
        var place = new ActorPlace(
            ++_lastId, host.NodeOf(cell.System), path.ToStringWithoutAddress(), NameOf(path, kind, type), kind,
            shownType is null ? "" : ObjectText.NameOf(shownType), isHidden ? null : parent?.Place);
        var actor = new WatchedActor(place, reference);
        _byReference[reference] = actor;
        if (type is null)
        {
            Stop(actor);
        }
        else if (kind != PlaceKind.Plumbing)
        {
            _byUid[path.Uid] = place;
            _byPath[place.Node + place.Path] = place;
        }

        if (kind == PlaceKind.Stream)
        {
            Streams.Add(actor);
        }

        return actor;
    }

    private PlaceKind KindOf(ICell cell, ActorPath path, Type? type, WatchedActor? parent)
    {
        if (type is null)
        {
            return PlaceKind.Nowhere;
        }

        var isOfSystem = path.Elements is ["system", ..];
        var isPlumbing = isOfSystem && path.Elements is [_, var top, ..]
            && (top is "endpointManager" or "transports" or "deadLetterListener" || top.StartsWith("log", StringComparison.Ordinal)
                || top.StartsWith("EventStreamUnsubscriber", StringComparison.Ordinal));
        return type.Name switch
        {
            _ when isPlumbing || parent?.Kind == PlaceKind.Journal => PlaceKind.Plumbing,
            _ when cell.Props.RouterConfig is not (null or NoRouter) => PlaceKind.Router,
            _ when isOfSystem && (Inherits(type, "WriteJournalBase") || Inherits(type, "SnapshotStore")) => PlaceKind.Journal,
            _ when host.IsOfProgram(type.Assembly) => PlaceKind.Own,
            "InternalTestActor" => PlaceKind.Own, // a probe of Akka.TestKit
            "ShardRegion" => PlaceKind.Region,
            "Shard" => PlaceKind.Shard,
            "ClusterSingletonProxy" => PlaceKind.Proxy,
            "ActorGraphInterpreter" => PlaceKind.Stream,
            _ => PlaceKind.Library,
        };
    }

    private void Forget(WatchedActor actor)
    {
        var key = actor.Place.Node + actor.Place.Path;
        _recent[RuntimeHelpers.GetHashCode(actor.Self) & (RecentSlots - 1)] = null;
        _byReference.Remove(actor.Self);
        _byUid.Remove(actor.Self.Path.Uid);
        if (ReferenceEquals(_byPath.GetValueOrDefault(key), actor.Place))
        {
            _byPath.Remove(key);
        }
    }
}
