using Akka.Actor;
using Akka.Event;

namespace ActorLab.Agent;

// An actor's turns.
public sealed partial class MessageRecorder
{
    private const int MaxKept = 10_000;

    /// <summary>A state machine publishes no <see cref="UnhandledMessage"/>, so this line of its log has to do.</summary>
    private const string UnhandledByFsm = "unhandled event {0} in state {1}";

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

        var posted = actor.Take(message) ?? TakeCopy(actor, message);
        actor.InHand = posted;
        actor.IsHandling = true;
        actor.HasHandedOn = false;
        actor.Outcome = null;
        actor.Handler = null;
        thread.Cause = actor.Kind == PlaceKind.Stream ? 0 : posted?.Hop.Id ?? 0;
        if (posted?.Hop is { } hop && hop.Is(HopTraits.Own))
        {
            _recentTurns[hop.Id & (RecentTurns - 1)] = actor.Kind == PlaceKind.Own ? posted : null;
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
            actor.Stash.Add(posted);
        }
    }

    /// <summary>Akka is about to publish something on the event stream.</summary>
    public void Publishes(object published)
    {
        var thread = Thread;
        thread.Told = 0;
        if (published is UnhandledMessage or Warning { Message: LogMessage { Format: UnhandledByFsm } } && Running(thread) is { } actor)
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

    private static object? InstanceOf(WatchedActor actor) => actor.Instance ?? Inspected.Instance.Peek(actor.Cell);

    /// <summary>With <c>serialize-messages = on</c>, a mailbox has a copy of what was told.</summary>
    private static PostedMessage? TakeCopy(WatchedActor actor, object message) =>
        actor.Mailbox.Count > 0 && actor.Cell!.System.Settings.SerializeAllMessages
        && actor.Mailbox.Remove(posted => posted.Message.GetType() == message.GetType()) is { } original
            ? new PostedMessage(message, message, original.Hop, actor)
            : null;

    private void WriteWithState(HopEvent what, WatchedActor actor, Hop? hop, string? text)
    {
        var instance = InstanceOf(actor);
        var behaviour = instance is FSMBase ? BehaviourNames.StateOf(instance, _glimpses) : actor.Behaviour;
        var after = instance is null ? null : new ActorGlimpse(_glimpses.Of(instance), behaviour);
        var site = what == HopEvent.Threw ? actor.ThrownAt : null;
        Write(new MessageStep(host.Now, what, actor.Place, hop)
        {
            Text = text,
            After = after,
            Source = site?.Line ?? actor.Handler,
            Stack = site?.Stack,
        });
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
            && last.Receiver.Mailbox.RemoveIfLast(last))
        {
            Write(HopEvent.Lost, last.Receiver.Place, last.Hop, $"the mailbox of {last.Receiver.Place.Name} did not take it");
        }
        else if (Running(thread) is { InHand: { } posted, HasHandedOn: false } actor && posted.Content == content
            && (actor.Kind is PlaceKind.Region or PlaceKind.Shard or PlaceKind.Proxy || actor.Outcome?.What == HopEvent.Stashed))
        {
            actor.Stash.RemoveIfLast(posted);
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
