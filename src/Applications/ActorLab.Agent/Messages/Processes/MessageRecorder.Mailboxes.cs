using System.Reflection;
using Akka.Actor;
using Akka.Actor.Internal;
using Akka.Event;

namespace ActorLab.Agent;

// In a real process Akka has no hooks. This file works out the calls that they would make, from what ProcessMessages can see.
// A turn lasts until its mailbox is next read, so it includes the awaits of its handler.
public sealed partial class MessageRecorder
{
    private readonly Dictionary<string, ActorPlace> _unseen = [];
    private readonly Dictionary<Type, FieldInfo[]> _stashFields = [];

    /// <summary>Whether any of the program's actors has had a mailbox that is not watched.</summary>
    private bool _hasUnwatchedActor;

    /// <summary>Gets the steps of the program's messages and actors; null unless this is a real process.</summary>
    public StepOutbox? Outbox { get; init; }

    /// <summary>See <see cref="NodeStep.Promise"/>.</summary>
    /// <param name="hop">That has just been sent.</param>
    /// <param name="to">The receiver of its <c>Tell</c>.</param>
    /// <param name="sender">The sender of its <c>Tell</c>.</param>
    public static string? PromiseIn(Hop hop, IActorRef to, IActorRef? sender) =>
        hop.Is(HopTraits.Remote) && to.Path.Parent?.Name == "temp" ? $"{hop.To.Node} {to.Path.Name}"
        : hop.Is(HopTraits.Question) ? $"{hop.From.Node} {sender!.Path.Name}"
        : null;

    public void Export(MessageStep step)
    {
        if (step.Hop?.Is(HopTraits.Own) ?? (step.What == HopEvent.Stopped || step.Actor.Kind == PlaceKind.Own))
        {
            Outbox!.Add(step, step.What == HopEvent.Arrived ? _arrivingPacket : 0);
        }
    }

    /// <summary>Writes the steps that wait for the end of a turn.</summary>
    public void Flush()
    {
        EndTurn();
        _steps.Clear();
    }

    public void Enqueues(IActorRef receiver, Envelope envelope)
    {
        if (ClassOf(envelope.Message).IsRemoteSend)
        {
            QueuesForRemoting(receiver, envelope);
        }
        else if (receiver is ActorRefWithCell { Underlying: UnstartedCell } starting)
        {
            // Akka has kept it while the actor was created. The thread that passes it on now is not its sender's.
            var actor = _actors.Of(starting);
            var kind = ClassOf(envelope.Message);
            if (actor.Kind != PlaceKind.Plumbing && !kind.IsNoise)
            {
                var glimpse = _glimpses.Of(ContentOf(envelope.Message));
                Post(0, UnseenOn(actor.Place.Node), actor, envelope.Message, glimpse, actor.Kind == PlaceKind.Own || kind.IsOfProgram);
            }
        }
        else
        {
            Tells(receiver, envelope.Message, envelope.Sender);
        }
    }

    /// <param name="cell">Whose mailbox is read.</param>
    /// <param name="message">Null if it is empty.</param>
    public void Dequeues(ActorCell cell, object? message)
    {
        CloseTurn(cell);
        if (message is not null)
        {
            Takes(cell, message);
            ReadsPacket(cell, message);
        }
    }

    /// <param name="cell">Null if another thread has begun the actor's next turn.</param>
    public void LeavesMailbox(ActorCell? cell)
    {
        if (cell is { TaskScheduler.CurrentMessage: null })
        {
            CloseTurn(cell);
        }
    }

    public void Stops(IActorRef stopped)
    {
        if (stopped is ActorRefWithCell { Underlying: ActorCell cell } reference && !_actors.Of(reference).HasStopped)
        {
            CloseTurn(cell);
            HasStopped(cell);
        }
    }

    /// <summary>An actor's supervisor has logged its failure.</summary>
    public void HasFailed(ActorCell cell, Exception thrown)
    {
        if (cell.CurrentMessage is null)
        {
            CloseTurn(cell);
        }

        Throws(cell, thrown);
        CloseTurn(cell);
    }

    /// <summary>A promise is told something. If its question was not seen, then neither is its answer.</summary>
    public void Answers(IInternalActorRef promise, object message, bool hasEnded)
    {
        if (hasEnded)
        {
            EndsPromise(promise.Provider, promise.Path);
        }

        if (hasEnded || QuestionAt(promise) is not null)
        {
            Tells(promise, message, null);
        }
    }

    /// <summary>Akka has published a dead letter, a line of its log, or an event in an actor's life.</summary>
    public void Hears(object published)
    {
        switch (published)
        {
            case ActorStarted or ActorRestarted when InternalCurrentActorCellKeeper.Current is { } cell
                && ReferenceEquals(cell.Self, ((IActorTelemetryEvent)published).Subject):
                HasBeenCreated(cell);
                break;
            case ActorStopped stopped:
                Stops(stopped.Subject);
                break;
            case UnhandledMessage:
                Publishes(published);
                break;
            case AllDeadLetters { Recipient: ActorRefWithCell { Underlying: ActorCell { IsTerminated: true } cell } }
                when cell == InternalCurrentActorCellKeeper.Current:
                break; // An actor that has stopped empties a mailbox that is not watched. It is not the sender of those messages.
            case AllDeadLetters { Message: { } message } letter when !GivesUpSending(letter):
                Thread.Last = null;
                if (letter is not Dropped && letter.Recipient is IInternalActorRef { IsLocal: true })
                {
                    Tells(letter.Recipient, message, letter.Sender);
                }

                Publishes(published);
                break;
            case LogEvent { Cause: { } cause }:
                FailsInRemoting(cause);
                break;
            default:
                break;
        }
    }

    private ActorPlace UnseenOn(string node) => _unseen.TryGetValue(node, out var place)
        ? place
        : _unseen[node] = new ActorPlace(-1 - _unseen.Count, node, "?", "an unseen sender", PlaceKind.Nowhere, "", null);

    private void HasBeenCreated(ActorCell cell)
    {
        CloseTurn(cell);
        Starts(cell);
        HasStarted(cell, null);
        _hasUnwatchedActor |= ActorOf(cell, Thread).Kind == PlaceKind.Own && cell.Mailbox?.MessageQueue is not WatchedQueue;

        // Other nodes know it only by its path, and the lab has to tell what is there.
        if (ActorOf(cell, Thread) is { Kind: PlaceKind.Region or PlaceKind.Proxy } actor)
        {
            Outbox!.Add(new MessageStep(Reported.Now, HopEvent.Started, actor.Place, null), isNotice: true);
        }
    }

    /// <returns>The step at which it was sent, if it is the program's.</returns>
    private OutgoingStep? Tells(IActorRef to, object message, IActorRef? sender)
    {
        var thread = Thread;
        var cell = InternalCurrentActorCellKeeper.Current;
        if (cell is { CurrentMessage: null, TaskScheduler.CurrentMessage: null })
        {
            CloseTurn(cell); // Its handler has returned, and Akka is dealing with a system message.
        }

        var before = _lastHop;
        var isQuestion = sender is not null && ReferenceEquals(sender, ProcessMessages.Asking);
        thread.Leaving = null;
        thread.Arriving = cell is null ? null : ArrivalIn(cell, to, message);
        Told(to, message, isQuestion ? sender : null);
        thread.Arriving = null;
        if (_lastHop == before || Outbox!.Last is not { Step: { What: HopEvent.Sent, Hop: { } hop } } sent || hop.Id != _lastHop)
        {
            return null;
        }

        sent.Promise = PromiseIn(hop, to, sender);
        return sent;
    }

    private void CloseTurn(ActorCell cell)
    {
        var actor = ActorOf(cell, Thread);
        if (actor.IsReader)
        {
            EndReading(cell);
        }

        if (!actor.IsHandling)
        {
            return;
        }

        if (actor is { InHand: { } posted, Outcome: null } && posted.Hop.Is(HopTraits.Own))
        {
            if (StashUsedIn(cell) is { } stash)
            {
                var waitsFor = ActorTree.IsRecovering(actor.Self) == true ? "it has recovered" : "the journal answers";
                actor.Outcome = (HopEvent.Stashed, Inspected.InternalStash.Peek(InstanceOf(actor)) == stash ? $"until {waitsFor}" : null);
                actor.Stash.Add(posted);
            }
            else if (!actor.HasHandedOn && MayHaveHandedOnUnseen(actor, cell))
            {
                actor.Outcome = (HopEvent.Unseen, "it may have gone to a custom mailbox, which cannot be seen on processes");
            }
        }

        Ends(cell);
    }

    private bool MayHaveHandedOnUnseen(WatchedActor actor, ActorCell cell) => actor.Kind switch
    {
        PlaceKind.Shard => !cell.GetChildren().Take(2).All(WatchedQueue.Watches),
        PlaceKind.Proxy => Inspected.ProxyTarget.Peek(InstanceOf(actor)) is IActorRef singleton && !WatchedQueue.Watches(singleton),
        _ => _hasUnwatchedActor && actor.Place.Type is "DistributedPubSubMediator" or "Topic",
    };

    /// <summary>A stash remembers the number of the last message that it took. Persistence wraps the program's stash.</summary>
    private object? StashUsedIn(ActorCell cell) => StashesOf(Inspected.Instance.Peek(cell))
        .SelectMany(stash => StashesOf(stash).Append(stash))
        .FirstOrDefault(stash => Inspected.LastStashed.Peek(stash) is int number && number == cell.CurrentEnvelopeId);

    private IEnumerable<object> StashesOf(object? owner)
    {
        if (owner is null)
        {
            return [];
        }

        if (!_stashFields.TryGetValue(owner.GetType(), out var fields))
        {
            var found = new List<FieldInfo>();
            for (var type = owner.GetType(); type is not null; type = type.BaseType)
            {
                found.AddRange(type.GetTypeInfo().DeclaredFields
                    .Where(field => !field.IsStatic && field.FieldType == typeof(IStash)));
            }

            fields = _stashFields[owner.GetType()] = [.. found];
        }

        return fields.Select(field => field.GetValue(owner)).OfType<object>();
    }
}
