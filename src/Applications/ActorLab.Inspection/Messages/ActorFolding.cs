using ActorLab.Agent;
using ActorLab.Core;

namespace ActorLab.Inspection;

/// <summary>Picks the actors that have room on the stage. The others fold into their parent, or into one tile on their node.</summary>
public sealed class ActorFolding
{
    private const int MaxQueued = 2;

    private readonly ILookup<int, ActorState> _children;
    private readonly HashSet<int> _unfolded = [];
    private readonly HashSet<int> _shownIds = [];
    private readonly HashSet<int> _inPlay;
    private readonly List<ShownActor> _shown = [];
    private readonly Room _room;
    private readonly long _now;

    /// <param name="state">All actors.</param>
    /// <param name="look">A single node has more room.</param>
    /// <param name="inPlay">Those of the step or the request that is shown. They unfold, and all others stand aside.</param>
    /// <param name="now">The time.</param>
    public ActorFolding(ActorsState state, ActorsLook look, IEnumerable<ActorPlace> inPlay, long now)
    {
        var actors = state.Actors.Values.Where(actor => look.Node is null || actor.Place.Node == look.Node).ToList();
        _children = actors.ToLookup(actor => actor.Place.Parent is { } parent && state.Actors.ContainsKey(parent.Id) ? parent.Id : 0);
        _now = now;
        _inPlay = [.. inPlay.Select(place => place.Id)];
        foreach (var id in _inPlay.Append(look.Actor))
        {
            for (var place = state.Actors.GetValueOrDefault(id)?.Place; place is not null; place = place.Parent)
            {
                _unfolded.Add(place.Id);
            }
        }

        var nodes = _children[0].GroupBy(actor => actor.Place.Node).ToList();
        _room = nodes.Count switch
        {
            1 => new Room(Actors: 30, Children: 12, Entities: 24, Fields: 3),
            <= 4 => new Room(Actors: 18, Children: 6, Entities: 3, Fields: 2),
            _ => new Room(Actors: 8, Children: 3, Entities: 1, Fields: 1),
        };
        foreach (var tops in nodes)
        {
            AddNode(
                tops.Key, [.. tops], actors.Count(actor => actor.Place.Node == tops.Key && actor.Place.Parent?.Kind == PlaceKind.Shard));
        }
    }

    public ShownActor[] Shown => [.. _shown];

    /// <summary>
    /// What stands for an actor on the stage: itself or the parent that it is folded into, as <c>n1/7</c>, or else its node.
    /// </summary>
    public string AddressOf(ActorPlace actor)
    {
        for (var place = actor; place is not null; place = place.Parent)
        {
            if (_shownIds.Contains(place.Id))
            {
                return $"{place.Node}/{place.Id}";
            }
        }

        return actor.Node;
    }

    public static FieldFrame[] FieldsOf(ActorState actor) =>
    [
        .. (actor.Glimpse?.Fields.Fields ?? []).Where(field => field.Text != actor.Place.Name)
            .Select(field => new FieldFrame(field.Name, field.Text, "plain")),
    ];

    /// <summary>A request runs from the left to the right.</summary>
    private static int RankOf(ActorState actor) => actor.Place.Kind switch
    {
        PlaceKind.Code => 0,
        PlaceKind.Own or PlaceKind.Router => 1,
        PlaceKind.Journal => 5,
        PlaceKind.Region => 4,
        PlaceKind.Stream => 3,
        _ => 2,
    };

    private static QueueFrame? QueueOf(FrontList<Hop> hops) => hops.Count == 0
        ? null
        : new([.. hops.Take(MaxQueued).Select(hop => new FieldFrame($"{hop.Id}", SafeText.Shorten(hop.Message.Label, 20), "warn"))],
            hops.Count);

    private void AddNode(string node, List<ActorState> tops, int entities)
    {
        var limit = _shown.Count + _room.Actors;
        var chosen = Choose(tops, 2 * _room.Children);
        foreach (var actor in chosen)
        {
            Add(actor, parent: 0, limit, showsEntities: entities <= _room.Entities);
        }

        if (chosen.Count < tops.Count)
        {
            var more = Counted.Of(tops.Count - chosen.Count, "more actor");
            _shown.Add(new ShownActor(-_shown.Count, node, 0, more, PlaceKind.Nowhere));
        }
    }

    /// <summary>The oldest come first, so that actors keep their places. Those in play, and one with a backlog, are added.</summary>
    private List<ActorState> Choose(List<ActorState> actors, int room)
    {
        var ordered = actors.Count <= room
            ? actors
            : [.. actors.OrderBy(actor => actor.Place.Kind == PlaceKind.Own).ThenBy(actor => actor.Place.Id)];
        var urgent = ordered.Skip(room).Where(actor => _unfolded.Contains(actor.Place.Id)).Take(_room.Children)
            .Union(ordered.Skip(room).Where(actor => actor.Mailbox.Count + actor.Stash.Count > 1).Take(1));
        return [.. ordered.Take(room).Concat(urgent).OrderBy(RankOf).ThenBy(actor => actor.Place.Id)];
    }

    private void Add(ActorState actor, int parent, int limit, bool showsEntities)
    {
        var place = actor.Place;
        var children = _children[place.Id].ToList();
        var room = place.Kind switch
        {
            PlaceKind.Shard when !showsEntities => 0,
            PlaceKind.Region => 2 * _room.Children,
            _ => Math.Clamp(limit - _shown.Count, 0, _room.Children),
        };
        var chosen = Choose(children, room);
        _shownIds.Add(place.Id);
        _shown.Add(new ShownActor(place.Id, place.Node, parent, SafeText.Shorten(place.Name, 24), place.Kind)
        {
            Fields = actor.Glimpse is null ? null : [.. FieldsOf(actor).Take(_room.Fields).Select(Shortened)],
            Behaviour = actor.Glimpse?.Behaviour,
            Event = EventOf(actor),
            Mailbox = QueueOf(actor.Mailbox),
            Stash = QueueOf(actor.Stash),
            Stages = actor.Stages,
            Folded = children.Count - chosen.Count,
            HasStopped = actor.HasStopped,
            IsAside = _inPlay.Count > 0 && !_inPlay.Contains(place.Id),
        });
        foreach (var child in chosen)
        {
            Add(child, place.Id, limit, showsEntities);
        }

        static FieldFrame Shortened(FieldFrame field) => field with { Text = SafeText.Shorten(field.Text, 22) };
    }

    private FieldFrame? EventOf(ActorState actor)
    {
        if (actor.Life is { } life && _now - life.At <= ActorsState.EventMicros)
        {
            var ink = life.What switch { HopEvent.Threw => "bad", HopEvent.Restarted => "warn", HopEvent.Started => "good", _ => "dim" };
            return new FieldFrame("", $"{life.What}".ToLowerInvariant(), ink);
        }

        return actor.Awaits is null ? null : new FieldFrame("", "awaits", "warn");
    }

    /// <param name="Actors">About how many a node shows.</param>
    /// <param name="Children">How many children of one actor.</param>
    /// <param name="Entities">With more on a node, they fold into their shards.</param>
    /// <param name="Fields">Of each actor.</param>
    private sealed record Room(int Actors, int Children, int Entities, int Fields);
}
