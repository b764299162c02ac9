using ActorLab.Seeded;
using Akka.Actor;
using Akka.Persistence;

namespace ActorLab.Agent;

/// <summary>Follows a persistent actor's events to its journal and back. No other part of the tracer names Akka.Persistence.</summary>
internal sealed class TracedEvents(TracedActor actor, JournalFaults journal)
{
    private readonly Queue<Act> _unsent = [];
    private readonly List<Write> _unconfirmed = [];
    private Act? _lastCall;
    private long _replayed;
    private long? _snapshot;
    private (string? Journal, string? Id) _replay;

    /// <summary>The event is not known yet: the actor sends it to its journal after the handler.</summary>
    public void Persists(SourceLine line) => _unsent.Enqueue(_lastCall = actor.Does(ActKind.Persist, "an event", line));

    public void Tells(IActorRef target, object message)
    {
        if (message is ReplayMessages replay)
        {
            _replay = (target.Path.Name, replay.PersistenceId);
        }

        if (message is not WriteMessages writes)
        {
            return;
        }

        foreach (var atomic in writes.Messages.OfType<AtomicWrite>())
        {
            var events = ((IEnumerable<IPersistentRepresentation>)atomic.Payload).ToList();
            var act = _unsent.TryDequeue(out var called) ? called : actor.Does(ActKind.Persist, "", _lastCall?.Source);
            var write = new Write(act, atomic.PersistenceId, atomic.HighestSequenceNr);
            act.Text = string.Join(" and ", events.Select(one => ObjectText.Of(one.Payload)));
            act.Target = target.Path.Name;
            act.Fate = () => FateOf(write);
            _unconfirmed.Add(write);
        }
    }

    /// <summary>The journal has handed a write of these ids to its store.</summary>
    public void Stores(string[] ids, Task storing)
    {
        foreach (var write in _unconfirmed.Where(one => one.Storing is null && ids.Contains(one.Id)))
        {
            write.Storing = storing;
        }
    }

    /// <summary>The actor takes a message of its journal or its snapshot store.</summary>
    public void Takes(object message)
    {
        actor.TakesOther();
        switch (message)
        {
            case WriteMessageSuccess { Persistent: var stored }:
                Confirm(stored, new ActDetail.Stored(stored.SequenceNr));
                break;
            case WriteMessageFailure failure:
                Confirm(failure.Persistent, new ActDetail.WriteFailed(Exceptions.Describe(failure.Cause)));
                actor.Handles(null);
                break;
            case WriteMessageRejected rejection:
                Confirm(rejection.Persistent, new ActDetail.WriteRejected(Exceptions.Describe(rejection.Cause)));
                actor.Handles(null);
                break;
            case LoadSnapshotResult { Snapshot: { } snapshot }:
                _snapshot = snapshot.Metadata.SequenceNr;
                break;
            case ReplayedMessage:
                _replayed++;
                break;
            case RecoverySuccess recovery:
                actor.Lives(new ActDetail.Recovered(_replay.Id, _replay.Journal, _snapshot, _replayed, recovery.HighestSequenceNr));
                break;
            case ReplayMessagesFailure failure:
                actor.Lives(new ActDetail.RecoveryFailed(Exceptions.Describe(failure.Cause)));
                break;
            default:
                break; // changes nothing that a story tells
        }
    }

    private void Confirm(IPersistentRepresentation stored, ActDetail answer)
    {
        if (_unconfirmed.Find(one => one.Number == stored.SequenceNr) is { } write)
        {
            _unconfirmed.Remove(write);
            write.Act.Fate = null;
            actor.TakesConfirmation(answer, write.Act);
        }
    }

    private string FateOf(Write write) => write.Storing switch
    {
        { IsCompletedSuccessfully: true } => "it was stored, but the actor never heard of that",
        null when journal.WasCalled => "it was never stored",
        _ => "the journal never confirmed it",
    };

    private sealed class Write(Act act, string id, long number)
    {
        public Act Act => act;

        public string Id => id;

        public long Number => number;

        /// <summary>Null until the journal has begun to store it.</summary>
        public Task? Storing { get; set; }
    }
}
