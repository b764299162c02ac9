using ActorLab.Agent;

namespace ActorLab.Inspection;

/// <summary>One actor, after some steps of the record.</summary>
/// <param name="place">Which one.</param>
/// <param name="owner">Stands for the only <see cref="ActorsState"/> that may change it. Later ones share it, or copy it first.</param>
public sealed class ActorState(ActorPlace place, object owner)
{
    public ActorPlace Place => place;

    public object Owner => owner;

    public ActorGlimpse? Glimpse { get; set; }

    public FrontList<Hop> Mailbox { get; private init; } = [];

    /// <summary>Also the buffer of a region or a proxy.</summary>
    public FrontList<Hop> Stash { get; private init; } = [];

    /// <summary>The step at which its handler has reached an <c>await</c>, while it waits there.</summary>
    public MessageStep? Awaits { get; set; }

    /// <summary>Its last start, failure, restart or stop.</summary>
    public MessageStep? Life { get; set; }

    public StreamStage[]? Stages { get; set; }

    public bool HasStopped => Life?.What == HopEvent.Stopped;

    /// <summary>Removes a message from its mailbox or its stash.</summary>
    public void Remove(int hop)
    {
        if (Mailbox.First?.Id == hop)
        {
            Mailbox.RemoveFirst();
        }
        else if (Stash.First?.Id == hop)
        {
            Stash.RemoveFirst();
        }
        else if (!Remove(Mailbox, hop))
        {
            Remove(Stash, hop);
        }
    }

    /// <returns>Whether the message was there.</returns>
    public static bool Remove(FrontList<Hop> hops, int id) => hops.Remove(hop => hop.Id == id) is not null;

    public ActorState CopyFor(object newOwner) => new(place, newOwner)
    {
        Glimpse = Glimpse,
        Mailbox = Mailbox.Copy(),
        Stash = Stash.Copy(),
        Awaits = Awaits,
        Life = Life,
        Stages = Stages,
    };
}

/// <summary>A message of the program's between two nodes.</summary>
public sealed record RemoteHop(Hop Hop, bool IsHeld);

/// <summary>
/// The program's actors and their waiting messages, after some steps of the record. It does not change once it is made. One of Akka's
/// actors is in it if it has carried a message of the program's, or is above one of its actors.
/// </summary>
public sealed class ActorsState
{
    /// <summary>For this many microseconds the stage shows that an actor has started, failed or stopped.</summary>
    public const long EventMicros = 1_500_000;

    private const int MaxRemote = 1_000, MaxTroubles = 3, MaxEarly = 100;

    private readonly object _owner = new();
    private readonly Dictionary<int, ActorState> _actors;
    private readonly List<MessageStep> _stops;

    /// <summary>Questions to actors of the program that have not started yet. They may be part of a deadlock.</summary>
    private readonly List<Hop> _early;

    /// <summary>While this state is made: actors that have changed, by their numbers. A browser is slow at dictionaries.</summary>
    private ActorState?[] _changed = new ActorState?[256];

    private ActorsState(ActorsState? before)
    {
        _actors = before is null ? [] : new(before._actors);
        _stops = [.. before?._stops ?? []];
        _early = [.. before?._early ?? []];
        Remote = [.. before?.Remote ?? []];
        Troubles = [.. before?.Troubles ?? []];
        StreamFailure = before?.StreamFailure;
    }

    public static ActorsState Empty { get; } = new(null);

    public IReadOnlyDictionary<int, ActorState> Actors => _actors;

    /// <summary>The oldest first.</summary>
    public List<RemoteHop> Remote { get; }

    /// <summary>The last steps at which a message has come to nothing, the oldest first.</summary>
    public List<MessageStep> Troubles { get; }

    /// <summary>The last step at which a stream has failed; null if none has.</summary>
    public MessageStep? StreamFailure { get; private set; }

    /// <param name="steps">The next ones.</param>
    /// <param name="now">The time after them.</param>
    public ActorsState After(ReadOnlySpan<MessageStep> steps, long now)
    {
        if (steps.IsEmpty && _stops.Count == 0)
        {
            return this;
        }

        var next = new ActorsState(this);
        foreach (var step in steps)
        {
            if (step.Hop?.Is(HopTraits.Own) != false)
            {
                next.Apply(step);
            }
        }

        foreach (var stop in next._stops.Where(stop => now - stop.At > EventMicros))
        {
            next._actors.Remove(stop.Actor.Id);
        }

        next._changed = [];
        next._stops.RemoveAll(stop => now - stop.At > EventMicros);
        return next;
    }

    private void Apply(MessageStep step)
    {
        var hop = step.Hop;
        switch (step.What)
        {
            case HopEvent.Sent:
                Send(hop!);
                break;
            case HopEvent.Arrived:
                Land(hop!);
                Enqueue(step.Actor, hop!);
                break;
            case HopEvent.Taken:
                Add(step.Actor).Remove(hop!.Id);
                break;
            case HopEvent.Stashed or HopEvent.Buffered:
                Add(step.Actor).Stash.Add(hop!);
                break;
            case HopEvent.Held or HopEvent.Released when PlaceAmongRemote(hop!) is >= 0 and var place:
                Remote[place] = Remote[place] with { IsHeld = step.What == HopEvent.Held };
                break;
            case HopEvent.Lost or HopEvent.Unseen:
                Land(hop!);
                _early.Remove(hop!);
                Change(step.Actor)?.Remove(hop!.Id);
                break;
            case HopEvent.Started or HopEvent.Restarted or HopEvent.Threw:
                Add(step.Actor).Life = step;
                break;
            case HopEvent.Stopped when Change(step.Actor) is { } stopped:
                stopped.Life = step;
                stopped.Mailbox.Clear();
                _stops.Add(step);
                break;
            case HopEvent.Flowed:
                Add(step.Actor).Stages = step.Stages;
                break;
            case HopEvent.Faulted when hop is null:
                StreamFailure = step;
                break;
            case HopEvent.NodeEnded:
                EndNode(step.Actor.Node);
                break;
            default:
                break;
        }

        if (step.After is { } glimpse)
        {
            var actor = Add(step.Actor);
            actor.Glimpse = glimpse;
            actor.Awaits = step.What == HopEvent.Awaited ? step : null;
        }

        if ((hop is not null || step.What == HopEvent.Faulted) && step.What is not (HopEvent.Sent or HopEvent.Taken)
            && StepKinds.IsTrouble(step))
        {
            Troubles.Add(step);
            Troubles.RemoveRange(0, Math.Max(0, Troubles.Count - MaxTroubles));
        }
    }

    private void Send(Hop hop)
    {
        var source = hop.Is(HopTraits.Timer) ? null : Add(hop.From);
        if (hop.Is(HopTraits.HandedOn) && source?.Stash.Count > 0)
        {
            ActorState.Remove(source.Stash, hop.Cause);
        }

        if (hop.Is(HopTraits.Remote))
        {
            if (Remote.Count == MaxRemote)
            {
                Remote.RemoveAt(0);
            }

            Remote.Add(new RemoteHop(hop, IsHeld: false));
        }
        else if (hop.To.Kind == PlaceKind.Journal)
        {
            Add(hop.To);
        }
        else
        {
            Enqueue(hop.To, hop);
        }
    }

    /// <summary>An answer goes to its <c>Ask</c>, past the mailbox of the actor that has asked.</summary>
    private void Enqueue(ActorPlace place, Hop hop)
    {
        if (hop.Answers != 0 || place.Kind == PlaceKind.Code)
        {
            return;
        }

        if (Change(place) is { } actor)
        {
            actor.Mailbox.Add(hop);
        }
        else if (place.Kind == PlaceKind.Own && hop.To.Id == place.Id && hop.Is(HopTraits.Question) && _early.Count < MaxEarly)
        {
            _early.Add(hop);
        }
    }

    private int PlaceAmongRemote(Hop hop)
    {
        var place = Remote.Count - 1;
        while (place >= 0 && Remote[place].Hop.Id != hop.Id)
        {
            place--;
        }

        return place;
    }

    private void Land(Hop hop)
    {
        if (hop.Is(HopTraits.Remote) && PlaceAmongRemote(hop) is >= 0 and var place)
        {
            Remote.RemoveAt(place);
        }
    }

    private void EndNode(string node)
    {
        Array.Clear(_changed);
        Remote.RemoveAll(remote => remote.Hop.To.Node == node);
        _early.RemoveAll(hop => hop.To.Node == node);
        foreach (var id in _actors.Values.Where(actor => actor.Place.Node == node).Select(actor => actor.Place.Id).ToList())
        {
            _actors.Remove(id);
        }
    }

    /// <returns>Null if it is not here.</returns>
    private ActorState? Change(ActorPlace place)
    {
        var slot = place.Id % _changed.Length;
        if (_changed[slot] is { } recent && (object)recent.Place == place)
        {
            return recent;
        }

        if (_actors.TryGetValue(place.Id, out var actor) && actor.Owner != _owner)
        {
            actor = _actors[place.Id] = actor.CopyFor(_owner);
        }

        return _changed[slot] = actor;
    }

    private ActorState Add(ActorPlace place)
    {
        if (Change(place) is { } known)
        {
            return known;
        }

        if (place.Parent is { } parent)
        {
            Add(parent);
        }

        var actor = _actors[place.Id] = new ActorState(place, _owner);
        if (_early.Count > 0)
        {
            MoveEarlyQuestionsTo(actor);
        }

        return actor;
    }

    private void MoveEarlyQuestionsTo(ActorState actor)
    {
        foreach (var question in _early.FindAll(hop => hop.To.Id == actor.Place.Id))
        {
            actor.Mailbox.Add(question);
            _early.Remove(question);
        }
    }
}
