using Akka.Actor;
using Akka.Event;

namespace ActorLab.Agent;

// An actor's turns, and the events of its life.
public sealed partial class MessageRecorder
{
    private const int MaxKept = 10_000;

    /// <summary>An actor takes a message from its mailbox.</summary>
    public void Takes(ActorCell cell, object message)
    {
        var thread = Thread;
        var actor = ActorOf(cell, thread);
        if (actor.Kind == PlaceKind.Plumbing)
        {
            thread.Cause = 0;
            thread.Arriving = actor.IsReader ? ArrivalOf(actor, message) : null;
            return;
        }

        var posted = actor.Waiting.Count == 0 ? null : actor.Take(message) ?? TakeCopy(actor, message);
        actor.InHand = posted;
        actor.IsHandling = true;
        actor.HasHandedOn = false;
        actor.Outcome = null;
        actor.Handler = null;
        thread.Cause = actor.Kind == PlaceKind.Stream ? 0 : posted?.Hop.Id ?? 0;
        if (posted?.Hop is { } hop && hop.Is(HopTraits.Own))
        {
            Write(new MessageStep(host.Now, HopEvent.Taken, actor.Place, hop));
        }
    }

    /// <summary>A method of the program's begins. The first one of a turn is its handler.</summary>
    public void Runs(string file, int line)
    {
        if (Thread.Actor is { IsHandling: true, Handler: null } actor)
        {
            actor.Handler = new CodeLine(file, line);
        }
    }

    /// <summary>Its handler has returned, or has reached an <c>await</c>.</summary>
    public void Ends(ActorCell cell)
    {
        var thread = Thread;
        var actor = ActorOf(cell, thread);
        thread.Cause = 0;
        if (actor.Kind == PlaceKind.Plumbing)
        {
            thread.Arriving = null;
            return;
        }

        actor.IsHandling = false;
        actor.Journal?.NoticeBatch(actor);
        if (actor.InHand is { } posted && posted.Hop.Is(HopTraits.Own))
        {
            if (actor.Kind != PlaceKind.Own)
            {
                EndTurnOfAkka(actor, posted);
            }
            else
            {
                actor.IsAwaiting = actor.Outcome is null && cell.TaskScheduler.CurrentMessage is not null;
                var (what, text) = actor.Outcome ?? (actor.IsAwaiting ? HopEvent.Awaited : HopEvent.Handled, null);
                WriteWithState(what, actor, posted.Hop, text);
            }
        }

        if (_afterTurn.Count > 0)
        {
            EndTurn();
        }

        actor.LastHop = actor.InHand?.Hop;
        if (!actor.IsAwaiting)
        {
            actor.InHand = null;
        }
    }

    /// <summary>The asynchronous handler of the running actor has ended.</summary>
    public void HasAwaited()
    {
        if (Running(Thread) is { IsAwaiting: true, InHand: { } posted } actor)
        {
            actor.Journal?.NoticeBatch(actor);
            actor.IsAwaiting = false;
            actor.InHand = null;
            var (what, text) = actor.Outcome ?? (HopEvent.Handled, null);
            WriteWithState(what, actor, posted.Hop, text);
            EndTurn();
        }
    }

    public void Stashes(object stash)
    {
        if (Running(Thread) is { InHand: { } posted } actor)
        {
            var isByAkka = Inspected.InternalStash.Peek(InstanceOf(actor)) == stash;
            var waitsFor = ActorTree.IsRecovering(actor.Self) == true ? "it has recovered" : "the journal answers";
            actor.Outcome = (HopEvent.Stashed, isByAkka ? $"until {waitsFor}" : null);
            posted.IsStashed = true;
            actor.Waiting.Add(posted);
        }
    }

    /// <summary>Akka is about to publish something on the event stream.</summary>
    public void Publishes(object published)
    {
        var thread = Thread;
        thread.Told = 0;
        if (published is UnhandledMessage && Running(thread) is { } actor)
        {
            actor.Outcome = (HopEvent.Unhandled, null);
        }
        else if (published is AllDeadLetters { Message: { } message } letter)
        {
            NoticeDeadLetter(thread, ContentOf(message), letter.Recipient);
        }
        else if (published is LogEvent { Cause: { } cause })
        {
            NoticeFailedTransfer(thread, cause);
        }
    }

    public void HasPublished(object published)
    {
        var thread = Thread;
        if (thread.Told == 0 && ClassOf(published).IsOfProgram && host.Node is { } node)
        {
            var teller = Running(thread);
            var source = teller?.Place ?? _actors.CodeOn(node);
            var hop = new Hop(NextHop(), CauseIn(teller), host.Now, source, source, _glimpses.Of(published), HopTraits.Own);
            Write(HopEvent.Sent, source, hop);
            WriteArrival(HopEvent.Lost, source, hop, "it was published on the event stream while nobody was subscribed");
        }
    }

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
            WriteWithState(actor.HasStarted ? HopEvent.Restarted : HopEvent.Started, actor, null, null);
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
        if (actor.IsHandling && actor.InHand?.Hop.Is(HopTraits.Own) == true)
        {
            actor.Outcome = (HopEvent.Threw, GlimpseReader.Describe(thrown));
        }
        else if (actor.Kind == PlaceKind.Own)
        {
            var hop = !actor.IsHandling && cell.CurrentMessage is not null ? actor.LastHop : null; // An asynchronous handler has failed.
            WriteWithState(HopEvent.Threw, actor, hop, GlimpseReader.Describe(thrown));
        }
    }

    public void HasStopped(ActorCell cell)
    {
        var actor = ActorOf(cell, Thread);
        var keeps = actor.Kind is PlaceKind.Region or PlaceKind.Shard or PlaceKind.Proxy;
        foreach (var posted in actor.Waiting.Concat(keeps ? actor.Kept : []).Where(posted => posted.Hop.Is(HopTraits.Own)))
        {
            var where = posted.IsStashed ? "stash" : actor.Waiting.Contains(posted) ? "mailbox" : "buffer";
            Write(HopEvent.Lost, actor.Place, posted.Hop, $"{actor.Place.Name} has stopped with it in its {where}");
        }

        if (actor.Kind != PlaceKind.Plumbing)
        {
            Write(HopEvent.Stopped, actor.Place, null);
        }

        actor.Waiting.Clear();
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

    private static object? InstanceOf(WatchedActor actor) => actor.Instance ?? Inspected.Instance.Peek(actor.Cell);

    /// <summary>With <c>serialize-messages = on</c>, a mailbox has a copy of what was told.</summary>
    private static PostedMessage? TakeCopy(WatchedActor actor, object message) =>
        actor.Cell!.System.Settings.SerializeAllMessages
        && actor.Waiting.Find(posted => !posted.IsStashed && posted.Message.GetType() == message.GetType()) is { } original
        && actor.Waiting.Remove(original)
            ? new PostedMessage(message, message, original.Hop, actor)
            : null;

    private void WriteWithState(HopEvent what, WatchedActor actor, Hop? hop, string? text)
    {
        var instance = InstanceOf(actor);
        var behaviour = instance is FSMBase ? BehaviourNames.StateOf(instance, _glimpses) : actor.Behaviour;
        var after = instance is null ? null : new ActorGlimpse(_glimpses.Of(instance), behaviour);
        Write(new MessageStep(host.Now, what, actor.Place, hop) { Text = text, After = after, Source = actor.Handler });
    }

    private void EndTurnOfAkka(WatchedActor actor, PostedMessage posted)
    {
        if (actor.Outcome is var (what, text))
        {
            Write(what, actor.Place, posted.Hop, text);
            return;
        }

        if (actor.HasHandedOn || ClassOf(posted.Content).IsOfAkka)
        {
            return;
        }

        if (actor.Place.Type is "DistributedPubSubMediator" or "Topic"
            && posted.Message.GetType().Name is "Publish" or "Send" or "SendToAll")
        {
            Write(HopEvent.Lost, actor.Place, posted.Hop, $"it was published while {actor.Place.Node} knew of no subscriber");
            return;
        }

        if (actor.Kept.Count == MaxKept)
        {
            actor.Kept.RemoveRange(0, MaxKept / 2);
        }

        actor.Kept.Add(posted);
        var buffers = actor.Kind is PlaceKind.Region or PlaceKind.Shard or PlaceKind.Proxy;
        Write(buffers ? HopEvent.Buffered : HopEvent.Handled, actor.Place, posted.Hop);
    }

    /// <summary>A message that a living actor has had no room for.</summary>
    private void NoticeDeadLetter(RecordedThread thread, object content, IActorRef? recipient)
    {
        if (thread.Last is { } last && last.Content == content && ReferenceEquals(last.Receiver.Self, recipient)
            && last.Receiver.Waiting.Remove(last))
        {
            Write(HopEvent.Lost, last.Receiver.Place, last.Hop, $"the mailbox of {last.Receiver.Place.Name} did not take it");
        }
        else if (Running(thread) is { InHand: { } posted, HasHandedOn: false } actor && posted.Content == content
            && (actor.Kind is PlaceKind.Region or PlaceKind.Shard or PlaceKind.Proxy || actor.Outcome?.What == HopEvent.Stashed))
        {
            actor.Waiting.Remove(posted);
            actor.Outcome = (HopEvent.Lost, $"{actor.Place.Name} has dropped it as a dead letter");
        }
    }

    private void ReadStreams()
    {
        foreach (var stream in _actors.Streams)
        {
            var stages = StreamStages.Of(InstanceOf(stream));
            if (!stages.SequenceEqual(stream.Stages))
            {
                stream.Stages = stages;
                Write(new MessageStep(host.Now, HopEvent.Flowed, stream.Place, null) { Stages = stages });
            }
        }
    }
}
