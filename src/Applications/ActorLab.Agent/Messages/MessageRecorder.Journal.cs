using Akka.Persistence;

namespace ActorLab.Agent;

// A persistent actor's writes and recoveries. A journal answers through an actor that reorders, so answers are matched by their numbers.
public sealed partial class MessageRecorder
{
    private const int MaxNamedEvents = 8;

    /// <returns>False if it is an ordinary message.</returns>
    private bool RecordWithJournal(WatchedActor? teller, WatchedActor? receiver, object message)
    {
        if (receiver is null || (teller?.Kind != PlaceKind.Own && receiver.Kind != PlaceKind.Own))
        {
            return false;
        }

        if (teller?.Kind == PlaceKind.Own && message is WriteMessages batch)
        {
            RecordWrites(teller, teller.Journal ??= new JournalTraffic(receiver.Place), batch);
        }
        else if (teller?.Kind == PlaceKind.Own && message is ReplayMessages replay)
        {
            teller.Journal ??= new JournalTraffic(receiver.Place);
            teller.Journal.Recovery = (replay.PersistenceId, Snapshot: replay.FromSequenceNr - 1, Replayed: 0);
            Post(CauseIn(teller), teller.Place, receiver, message, Glimpse.Worded("recover", "recover", "recover"), isOwn: true);
        }
        else if (message is WriteMessagesSuccessful)
        {
            return true; // Each event of the batch has an answer of its own.
        }
        else if (receiver.Journal is { } traffic && message is IJournalResponse)
        {
            RecordAnswer(receiver, traffic, message);
        }
        else if (teller?.Kind == PlaceKind.Own && message is not (IJournalRequest or SaveSnapshot or DeleteSnapshot or DeleteSnapshots))
        {
            // The permit to recover, and the search for a snapshot, say nothing about the program.
            teller.LastHop = Post(CauseIn(teller), teller.Place, receiver, message, _glimpses.Of(message), isOwn: false);
        }
        else if (message is LoadSnapshotResult || message.GetType().Name == "RecoveryPermitGranted")
        {
            var source = teller?.Place ?? receiver.Place;
            Post(receiver.LastHop?.Id ?? 0, source, receiver, message, _glimpses.Of(message), isOwn: false);
        }
        else
        {
            return false;
        }

        return true;
    }

    private Hop Post(int cause, ActorPlace from, WatchedActor to, object message, Glimpse glimpse, bool isOwn)
    {
        var hop = new Hop(NextHop(), cause, host.Now, from, to.Place, glimpse, isOwn ? HopTraits.Own : HopTraits.None);
        Reach(Send(hop), to.Self, to, message, message);
        return hop;
    }

    private Hop Send(Hop hop)
    {
        Write(new MessageStep(hop.At, HopEvent.Sent, hop.From, hop));
        return hop;
    }

    private void RecordWrites(WatchedActor actor, JournalTraffic traffic, WriteMessages batch)
    {
        foreach (var envelope in batch.Messages)
        {
            var cause = traffic.TakeCause(envelope) ?? CauseIn(actor);
            if (envelope is AtomicWrite { Payload: IReadOnlyList<IPersistentRepresentation> events } write)
            {
                Glimpse[] others = [.. events.Take(MaxNamedEvents).Skip(1).Select(other => _glimpses.Of(other.Payload))];
                var what = _glimpses.Of(events[0].Payload).After(events.Count > 1 ? $"persist {events.Count} events:" : "persist", others);
                var hop = new Hop(NextHop(), cause, host.Now, actor.Place, traffic.Journal, what, HopTraits.Own | HopTraits.Write)
                {
                    PersistenceId = write.PersistenceId,
                };
                traffic.Writes.Add((write.HighestSequenceNr, Send(hop)));
            }
            else
            {
                traffic.Deferred.Enqueue(cause);
            }
        }
    }

    private void RecordAnswer(WatchedActor actor, JournalTraffic traffic, object message)
    {
        var (written, word, failure) = message switch
        {
            WriteMessageSuccess success => (success.Persistent, "stored", null),
            WriteMessageFailure failed => (failed.Persistent, "not stored:", failed.Cause),
            WriteMessageRejected rejected => (rejected.Persistent, "rejected:", rejected.Cause),
            _ => ((IPersistentRepresentation?)null, "", (Exception?)null),
        };
        var write = written is null ? null : traffic.TakeWrite(written.SequenceNr);
        if (write is not null)
        {
            var reason = failure is null ? null : $"the journal has not stored it: {GlimpseReader.Describe(failure)}";
            Write(reason is null ? HopEvent.Handled : HopEvent.Lost, traffic.Journal, write, reason);
        }

        var (cause, glimpse, isOwn) = message switch
        {
            _ when written is not null => (write?.Id ?? 0, _glimpses.Of(written.Payload).After(word), true),
            LoopMessageSuccess looped =>
                (traffic.Deferred.TryDequeue(out var deferred) ? deferred : 0, _glimpses.Of(looped.Message).After("deferred"), true),
            RecoverySuccess => (Thread.Cause, Glimpse.Worded("recovered", "recovered", "recovered"), true),
            ReplayedMessage replayed => (Thread.Cause, _glimpses.Of(replayed.Persistent.Payload).After("replay"), false),
            WriteMessagesFailed => (0, _glimpses.Of(message), false),
            _ => (Thread.Cause, _glimpses.Of(message), true),
        };
        var answer = new Hop(NextHop(), cause, host.Now, traffic.Journal, actor.Place, glimpse, isOwn ? HopTraits.Own : HopTraits.None)
        {
            PersistenceId = traffic.Recovery.PersistenceId,
            Journal = traffic.Hear(message),
        };
        Reach(Send(answer), actor.Self, actor, message, message);
    }
}

/// <summary>What one persistent actor has under way to its journal.</summary>
public sealed class JournalTraffic(ActorPlace journal)
{
    /// <summary>What waits in the actor for the write before it, each with the hop that has caused it.</summary>
    private readonly List<(object Envelope, int Cause)> _batched = [];

    public ActorPlace Journal => journal;

    /// <summary>Each with the number of its last event.</summary>
    public List<(long Last, Hop Hop)> Writes { get; } = [];

    /// <summary>The causes of the handlers that are deferred until the writes before them are done.</summary>
    public Queue<int> Deferred { get; } = new();

    /// <summary>Of the last recovery: whose it is, the last event in its snapshot, and how many events it has got since.</summary>
    public (string? PersistenceId, long Snapshot, long Replayed) Recovery { get; set; }

    /// <summary>Called with each message of the journal's.</summary>
    /// <returns>Null unless it ends a write or a recovery.</returns>
    public JournalAnswer? Hear(object message)
    {
        if (message is ReplayedMessage)
        {
            Recovery = Recovery with { Replayed = Recovery.Replayed + 1 };
        }

        return message switch
        {
            WriteMessageSuccess stored => new(JournalOutcome.Stored, stored.Persistent.SequenceNr),
            WriteMessageFailure failed => new(JournalOutcome.Failed, failed.Persistent.SequenceNr, GlimpseReader.Describe(failed.Cause)),
            WriteMessageRejected rejected =>
                new(JournalOutcome.Rejected, rejected.Persistent.SequenceNr, GlimpseReader.Describe(rejected.Cause)),
            RecoverySuccess recovered =>
                new(JournalOutcome.Recovered, recovered.HighestSequenceNr) { Snapshot = Recovery.Snapshot, Replayed = Recovery.Replayed },
            ReplayMessagesFailure failed => new(JournalOutcome.RecoveryFailed, 0, GlimpseReader.Describe(failed.Cause)),
            _ => null,
        };
    }

    /// <summary>Called at the end of a turn. With <c>PersistAsync</c>, its events may leave only in a later one.</summary>
    public void NoticeBatch(WatchedActor actor)
    {
        if (Writes.Count > 0 && actor.InHand is { } posted
            && Inspected.JournalBatch.Peek(actor.Instance ?? Inspected.Instance.Peek(actor.Cell)) is System.Collections.IList batch)
        {
            for (var place = _batched.Count; place < batch.Count; place++)
            {
                _batched.Add((batch[place]!, posted.Hop.Id));
            }
        }
    }

    public int? TakeCause(object envelope)
    {
        if (_batched is not [var first, ..] || first.Envelope != envelope)
        {
            _batched.Clear();
            return null;
        }

        _batched.RemoveAt(0);
        return first.Cause;
    }

    /// <summary>The write that has this event. It is done with at its last one.</summary>
    public Hop? TakeWrite(long number)
    {
        for (var place = 0; place < Writes.Count; place++)
        {
            var (last, hop) = Writes[place];
            if (last == number)
            {
                Writes.RemoveAt(place);
            }

            if (last >= number)
            {
                return hop;
            }
        }

        return null;
    }
}
