using Akka.Actor;

namespace ActorLab.Agent;

// The events of an actor's life: it starts, throws, changes its behaviour and stops.
public sealed partial class MessageRecorder
{
    /// <summary>An actor is about to be constructed, for the first time or again.</summary>
    public void Starts(ActorCell cell)
    {
        var thread = Thread;
        var actor = ActorOf(cell, thread);
        actor.InHand = null;
        actor.IsAwaiting = false;
        actor.Instance = null;
        if (actor.Kind == PlaceKind.Own)
        {
            actor.Behaviours.Clear();
        }

        if (actor.HasStarted)
        {
            thread.Cause = actor.LastHop?.Id ?? 0;
        }
    }

    /// <summary>Its constructor has returned.</summary>
    public void HasStarted(ActorCell cell, ActorBase? instance)
    {
        var actor = ActorOf(cell, Thread);
        actor.Instance = instance;
        if (actor.Kind == PlaceKind.Own)
        {
            actor.Handler = null;
            WriteWithState(actor.HasStarted ? HopEvent.Restarted : HopEvent.Started, actor, null, actor.WhyRestarts);
            (actor.WhyRestarts, actor.WhyStops) = (null, null);
        }
        else if (actor.Kind == PlaceKind.Shard)
        {
            Write(HopEvent.Started, actor.Place, null);
        }

        actor.HasStarted = true;
    }

    public void Throws(ActorCell cell, Exception thrown)
    {
        var actor = ActorOf(cell, Thread);
        actor.ThrownAt = actor.Kind == PlaceKind.Own ? host.SiteOf(thrown.GetBaseException(), isBeingThrown: false) : null;
        if (actor.IsHandling && actor.InHand?.Hop.Is(HopTraits.Own) == true)
        {
            actor.Outcome = (HopEvent.Threw, DescribeThrow(thrown));
        }
        else if (actor.Kind == PlaceKind.Own)
        {
            var hop = !actor.IsHandling && cell.CurrentMessage is not null ? actor.LastHop : null; // An asynchronous handler has failed.
            WriteWithState(HopEvent.Threw, actor, hop, DescribeThrow(thrown));
        }
    }

    public void HasStopped(ActorCell cell)
    {
        var actor = ActorOf(cell, Thread);
        LoseAll(actor, actor.Stash, "stash");
        LoseAll(actor, actor.Mailbox, "mailbox");
        if (actor.Kind is PlaceKind.Region or PlaceKind.Shard or PlaceKind.Proxy)
        {
            LoseAll(actor, actor.Kept, "buffer");
        }

        if (actor.Kind != PlaceKind.Plumbing)
        {
            Write(HopEvent.Stopped, actor.Place, null, actor.WhyStops);
        }

        actor.Mailbox.Clear();
        actor.Stash.Clear();
        actor.Kept.Clear();
        _actors.Stop(actor);
    }

    public void NodeEnds(string node)
    {
        Write(HopEvent.NodeEnded, _actors.CodeOn(node), null);
        _actors.EndNode(node);
        ForgetQuestionsOf(node);
        ForgetTransfersOf(node);
    }

    /// <summary>An actor's receive handlers are about to be declared by this method.</summary>
    public void Declares(Delegate configure)
    {
        var thread = Thread;
        thread.Becoming = Running(thread)?.Kind == PlaceKind.Own ? BehaviourNames.Of(configure, host) : null;
    }

    /// <param name="cell">Of the actor.</param>
    /// <param name="behaviour">Null if it returns to the one before.</param>
    /// <param name="isStacked">Whether it can return to the present one.</param>
    public void Becomes(ActorCell cell, Delegate? behaviour, bool isStacked)
    {
        var thread = Thread;
        var actor = ActorOf(cell, thread);
        if (actor.Kind == PlaceKind.Own)
        {
            if (!isStacked && actor.Behaviours.Count > 0)
            {
                actor.Behaviours.RemoveAt(actor.Behaviours.Count - 1);
            }

            if (behaviour is not null)
            {
                actor.Behaviours.Add(thread.Becoming ?? BehaviourNames.Of(behaviour, host));
            }
        }

        thread.Becoming = null;
    }

    private void LoseAll(WatchedActor actor, IReadOnlyList<PostedMessage> messages, string where)
    {
        for (var place = 0; place < messages.Count; place++)
        {
            if (messages[place].Hop is var hop && hop.Is(HopTraits.Own))
            {
                Write(HopEvent.Lost, actor.Place, hop, $"{actor.Place.Title()} has stopped with it in its {where}{WhyStopped(actor)}");
            }
        }
    }
}
