using Akka.Actor;
using Akka.Actor.Internal;
using Akka.Configuration;
using Akka.Dispatch;
using Akka.Dispatch.MessageQueues;

namespace ActorLab.Agent;

/// <summary>Akka's unbounded mailbox, which tells <see cref="ProcessMessages"/> what goes in and out.</summary>
internal sealed class WatchedMailbox(Settings settings, Config config) : MailboxType(settings, config), IProducesMessageQueue<WatchedQueue>
{
    /// <summary>Takes the place of Akka's default mailboxes. One that the program has configured stays as it is.</summary>
    public static void Install(SettingOverrides hocon)
    {
        Replace("akka.actor.default-mailbox", typeof(UnboundedMailbox), typeof(WatchedMailbox));
        Replace("akka.actor.mailbox.unbounded-queue-based", typeof(UnboundedMailbox), typeof(WatchedMailbox));
        Replace("akka.actor.mailbox.unbounded-deque-based", typeof(UnboundedDequeBasedMailbox), typeof(WatchedDequeMailbox));
        SettingOverrides.Say("default mailboxes", "watched, to record messages");

        void Replace(string section, Type usual, Type watched)
        {
            var path = $"{section}.mailbox-type";
            if (!hocon.Own.HasPath(path) || hocon.Own.GetString(path).Split(',')[0].Trim() == usual.FullName)
            {
                hocon.SetText(path, $"{watched}, ActorLab.Agent");
            }
        }
    }

    public override IMessageQueue Create(IActorRef owner, ActorSystem system) => new WatchedQueue(owner, new UnboundedMessageQueue());
}

/// <summary>The same for an actor with a stash.</summary>
internal sealed class WatchedDequeMailbox(Settings settings, Config config)
    : MailboxType(settings, config), IProducesMessageQueue<WatchedDeque>
{
    public override IMessageQueue Create(IActorRef owner, ActorSystem system) => new WatchedDeque(owner, new UnboundedDequeMessageQueue());
}

internal class WatchedQueue(IActorRef actor, IMessageQueue inner)
    : IMessageQueue, IUnboundedMessageQueueSemantics, IMultipleConsumerSemantics
{
    private readonly ProcessMessages _messages = ProcessMessages.Current;

    /// <summary>The cell and the thread of the turn that has not been seen to end.</summary>
    private volatile OpenTurn? _turn;

    /// <summary>Akka asks this when it leaves a mailbox, which is the only sign that the last handler has returned.</summary>
    public bool HasMessages
    {
        get
        {
            if (_turn is { } turn && turn.Thread == Environment.CurrentManagedThreadId && InternalCurrentActorCellKeeper.Current is null)
            {
                _messages.Record(recorder => recorder.LeavesMailbox(_turn == turn ? turn.Cell : null));
            }

            return inner.HasMessages;
        }
    }

    public int Count => inner.Count;

    /// <summary>Whether an actor has a watched mailbox. It may be true of one that is starting or has stopped.</summary>
    public static bool Watches(IActorRef actor) => actor is not ActorRefWithCell { Underlying: ActorCell { IsTerminated: false } cell }
        || cell.Mailbox?.MessageQueue is null or WatchedQueue;

    /// <summary>One lock covers both, so the record has the messages in the order of the queue.</summary>
    public void Enqueue(IActorRef receiver, Envelope envelope)
    {
        lock (_messages.Gate)
        {
            _messages.Record(recorder => recorder.Enqueues(receiver, envelope));
            inner.Enqueue(receiver, envelope);
        }
    }

    public bool TryDequeue(out Envelope envelope)
    {
        var hasOne = inner.TryDequeue(out envelope);
        if ((hasOne || _turn is not null) && InternalCurrentActorCellKeeper.Current is { } cell && ReferenceEquals(cell.Self, actor))
        {
            var message = hasOne ? envelope.Message : null;
            _turn = hasOne ? new OpenTurn(cell, Environment.CurrentManagedThreadId) : null;
            _messages.Record(recorder => recorder.Dequeues(cell, message));
        }

        return hasOne;
    }

    public void CleanUp(IActorRef owner, IMessageQueue deadletters)
    {
        _turn = null;
        _messages.Record(recorder => recorder.Stops(owner));
        ProcessMessages.Unrecorded(() => inner.CleanUp(owner, deadletters));
    }

    private sealed record OpenTurn(ActorCell Cell, int Thread);
}

internal sealed class WatchedDeque : WatchedQueue, IUnboundedDequeBasedMessageQueueSemantics
{
    private readonly UnboundedDequeMessageQueue _inner;

    public WatchedDeque(IActorRef actor, UnboundedDequeMessageQueue inner)
        : base(actor, inner) => _inner = inner;

    public void EnqueueFirst(Envelope envelope) => _inner.EnqueueFirst(envelope);
}
