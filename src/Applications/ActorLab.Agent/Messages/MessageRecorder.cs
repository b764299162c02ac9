using System.Runtime.CompilerServices;
using Akka.Actor;
using Akka.Actor.Internal;

namespace ActorLab.Agent;

/// <summary>
/// Writes the record of messages. Its host calls it where Akka tells, takes and publishes. It only reads: it sends nothing, draws no
/// number and calls no code of the program, so a run is the same without it. It is not safe for several threads.
/// </summary>
/// <remarks>
/// This file follows a message into a mailbox. The others have routing, an actor's turns and life, <c>Ask</c>, remoting, the journal
/// and the reasons of failures.
/// A browser interprets this code for each message, and there a call costs as much as a short method. So those are inlined.
/// </remarks>
/// <param name="host">Where the nodes run.</param>
/// <param name="onlyThread">Of a host that has just one.</param>
/// <param name="isThorough">See <see cref="GlimpseReader"/>.</param>
public sealed partial class MessageRecorder(IRecordedHost host, RecordedThread? onlyThread = null, bool isThorough = false)
{
    private const int MaxEnvelopes = 6;

    private readonly WatchedActors _actors = new(host);
    private readonly GlimpseReader _glimpses = new(isThorough);
    private readonly TypeTable<MessageClass> _classes = new(type => new MessageClass(type, host));
    private readonly List<MessageStep> _steps = [];
    private readonly List<MessageStep> _afterTurn = [];
    private int _lastHop;

    /// <summary>Told each step when it is written.</summary>
    public Action<MessageStep>? Written { get; set; }

    /// <summary>Gives the ids of hops where several recorders share them; null if it counts alone.</summary>
    public Func<int>? NewHopId { get; init; }

    /// <summary>How many hops it has recorded, if it counts alone.</summary>
    public int HopCount => _lastHop;

    /// <summary>Null for code outside the actors.</summary>
    public WatchedActor? RunningActor => Running(Thread);

    private RecordedThread Thread
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => onlyThread ?? host.Thread;
    }

    /// <summary>The steps that <see cref="Cut"/> has not handed over yet.</summary>
    public IReadOnlyList<MessageStep> Uncut => _steps;

    /// <summary>Hands over the steps since the last call.</summary>
    public MessageStep[] Cut()
    {
        EndTurn();
        ReadStreams();
        var steps = _steps.ToArray();
        _steps.Clear();
        return steps;
    }

    public void Write(HopEvent what, ActorPlace actor, Hop? hop, string? text = null) =>
        Write(new MessageStep(host.Now, what, actor, hop) { Text = text });

    public ActorPlace CodeOn(string node) => _actors.CodeOn(node);

    /// <returns>Whether <see cref="Intercept"/> has taken the message, which must then not be delivered.</returns>
    public bool Told(IActorRef to, object message, IActorRef? sender)
    {
        var thread = Thread;
        var kind = ClassOf(message);
        thread.Told++;
        if (kind.IsRemoteSend || kind.IsNoise)
        {
            NoticeRemoting(to, message, kind);
            return false;
        }

        var receiver = to is ActorRefWithCell local ? _actors.Of(local) : null;
        if (receiver?.Kind == PlaceKind.Plumbing
            || (receiver is null && ClassOf(to).IsOfLab && !IsPromise(to)))
        {
            return false;
        }

        if (message == thread.LastAnswer && to is DeadLetterActorRef && IsPromise(sender))
        {
            return false;
        }

        var content = kind.Content is null ? message : ContentOf(message);
        if (thread.Arriving is { } arriving && thread.Routers.Count == 0 && to is IInternalActorRef { IsLocal: true })
        {
            return Arrives(arriving, to, receiver, message, content, sender);
        }

        var teller = thread.Routers.Count > 0 ? thread.Routers.Peek() : Running(thread);
        if (kind.IsOfPersistence && RecordWithJournal(teller, receiver, message))
        {
            return false;
        }

        if (Record(teller, to, receiver, message, kind, content, sender) is not { } hop)
        {
            return false;
        }

        if (hop.Is(HopTraits.Remote))
        {
            thread.Leaving = hop;
        }
        else
        {
            Reach(hop, to, receiver, message, content);
        }

        return false;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private int NextHop() => _lastHop = NewHopId is null ? _lastHop + 1 : NewHopId();

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Write(MessageStep step)
    {
        if (_afterTurn.Count > 0 && step.At > _afterTurn[0].At)
        {
            EndTurn();
        }

        _steps.Add(step);
        Written?.Invoke(step);
    }

    /// <summary>An answer or a dead letter arrives within the <c>Tell</c>. It reads better after the turn that has sent it.</summary>
    private void WriteArrival(HopEvent what, ActorPlace actor, Hop hop, string? text = null)
    {
        var step = new MessageStep(host.Now, what, actor, hop) { Text = text };
        if (Running(Thread) is { Kind: PlaceKind.Own, InHand: not null })
        {
            _afterTurn.Add(step);
        }
        else
        {
            Write(step);
        }
    }

    private void EndTurn()
    {
        for (var place = 0; place < _afterTurn.Count; place++)
        {
            _steps.Add(_afterTurn[place]);
            Written?.Invoke(_afterTurn[place]);
        }

        _afterTurn.Clear();
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private MessageClass ClassOf(object message) => _classes.Of(message);

    private object ContentOf(object message)
    {
        var content = message;
        for (var depth = 0; depth < MaxEnvelopes && ClassOf(content).ContentOf(content) is { } inner; depth++)
        {
            content = inner;
        }

        return content;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private WatchedActor? Running(RecordedThread thread) =>
        InternalCurrentActorCellKeeper.Current is { } cell ? ActorOf(cell, thread) : null;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private WatchedActor ActorOf(ActorCell cell, RecordedThread thread) =>
        thread.Actor is { } last && last.Cell == cell ? last : Enter(cell, thread);

    private WatchedActor Enter(ActorCell cell, RecordedThread thread)
    {
        thread.Actor = _actors.Of((ActorRefWithCell)cell.Self);
        thread.Actor.Cell = cell;
        return thread.Actor;
    }

    /// <returns>Null for the ticks that Akka's own actors send themselves.</returns>
    private Hop? Record(
        WatchedActor? teller, IActorRef to, WatchedActor? receiver, object message, MessageClass outer, object content, IActorRef? sender)
    {
        var kind = content == message ? outer : ClassOf(content);
        var isTimer = teller is null && receiver is not null && (outer.IsTimer || Thread.IsInTimer);
        if (isTimer && !kind.IsOfProgram && !kind.IsOfDotNet && receiver!.Kind != PlaceKind.Own)
        {
            return null;
        }

        var earlier = teller is null || teller.Kind == PlaceKind.Own ? null : HandedOn(teller, content);
        if (teller is null && _chopped.Count > 0 && IsPromise(sender) && receiver?.Kind != PlaceKind.Router)
        {
            earlier = Chopped(content);
            teller = earlier?.Receiver;
        }

        if (earlier is null && teller?.Kind is PlaceKind.Shard or PlaceKind.Library && receiver?.Kind == PlaceKind.Own)
        {
            NoticeStopRequest(teller, receiver);
        }

        // A router may ask its routees with promises of its own.
        var asker = (earlier is null || teller!.Kind == PlaceKind.Router) && IsPromise(sender) ? NewPromise(sender!) : null;
        var question = receiver is null ? QuestionAt(to) : null;
        var isRemote = to is IInternalActorRef { IsLocal: false };
        var isOwn = kind.IsOfProgram || teller?.Kind == PlaceKind.Own || receiver?.Kind == PlaceKind.Own || earlier is not null
            || question?.Hop.Is(HopTraits.Own) == true
            || (teller is null && ((kind.IsOfDotNet && !IsPromise(to)) || (kind.IsOfReplicator && asker is not null)));
        var traits = (isOwn ? HopTraits.Own : 0) | (isRemote ? HopTraits.Remote : 0) | (isTimer ? HopTraits.Timer : 0)
            | (earlier is null ? 0 : HopTraits.HandedOn) | (asker is null ? 0 : HopTraits.Question);

        var target = receiver?.Place ?? question?.Hop.From ?? PlaceOf(to, message, isRemote);
        var source = teller?.Place ?? (isTimer ? target : _actors.CodeOn(asker?.Node ?? host.Node ?? target.Node));
        var glimpse = earlier is not null && earlier.Content == content ? earlier.Hop.Message : _glimpses.Of(content, isBrief: !isOwn);
        var hop = new Hop(NextHop(), earlier?.Hop.Id ?? CauseIn(teller), host.Now, source, target, glimpse, traits)
        {
            Answers = question?.Hop.Id ?? 0,
        };
        if (asker is { } promise)
        {
            Asks(promise, hop);
        }

        Write(new MessageStep(hop.At, HopEvent.Sent, source, hop));
        return hop;
    }

    /// <summary>A stream may emit an element long after it came, so the message that it is handling is no cause.</summary>
    private int CauseIn(WatchedActor? teller) => teller switch
    {
        { Kind: PlaceKind.Stream or PlaceKind.Plumbing } => 0,
        { InHand: { } handled } => handled.Hop.Id,
        { IsHandling: true } => 0,
        _ => Thread.Cause,
    };

    /// <summary>The place of a reference that has no mailbox here.</summary>
    private ActorPlace PlaceOf(IActorRef to, object message, bool isRemote)
    {
        var below = (message as ActorSelectionMessage)?.Elements;
        if (isRemote)
        {
            var node = host.NodeOf(to.Path.Address);
            return to.Path.Parent?.Name is "temp" ? _actors.CodeOn(node) : _actors.At(node, to.Path, below);
        }

        return to is EmptyLocalActorRef or Nobody ? _actors.At(host.Node ?? "", to.Path) : _actors.CodeOn(host.Node ?? "");
    }

    /// <summary>The message is on its receiver's node.</summary>
    private void Reach(Hop hop, IActorRef to, WatchedActor? receiver, object message, object content)
    {
        var thread = Thread;
        thread.Last = null;
        if (receiver is null && IsPromise(to))
        {
            thread.LastAnswer = content;
        }

        if (receiver is { HasStopped: false })
        {
            thread.Last = new PostedMessage(message, content, hop, receiver);
            receiver.Mailbox.Add(thread.Last);
        }
        else if (receiver is not null)
        {
            var why = $"{receiver.Place.Name} had stopped{WhyStopped(receiver)}, so it became a dead letter";
            WriteArrival(HopEvent.Lost, receiver.Place, hop, why);
        }
        else if (QuestionAt(to) is { HasAnswer: false } question)
        {
            Answer(question, hop, content);
        }
        else if (to is EmptyLocalActorRef or Nobody || IsPromise(to))
        {
            WriteArrival(HopEvent.Lost, hop.To, hop, WhyDeadLetter(hop, to));
        }
        else if (hop.Is(HopTraits.Own))
        {
            Write(HopEvent.Handled, hop.To, hop); // A reference without a mailbox deals with it at once.
        }
    }

    private string WhyDeadLetter(Hop hop, IActorRef to) => to switch
    {
        _ when IsPromise(to) || hop.Answers != 0 || hop.To.Kind == PlaceKind.Code
            || hop.To.Path.StartsWith("/temp/", StringComparison.Ordinal) =>
            "no Ask was waiting for it any more, so it became a dead letter",
        DeadLetterActorRef or Nobody when hop.From.Type is "BackoffSupervisor" or "BackoffOnRestartSupervisor" =>
            $"the child of {hop.From.Name} was stopped for its back-off, so it became a dead letter",
        DeadLetterActorRef or Nobody when hop.From.Kind != PlaceKind.Own => $"{hop.From.Name} has sent it to the dead letters",
        DeadLetterActorRef or Nobody => "it was sent to the dead letters, as a reply is when its message has no sender",
        _ => $"no actor was at {hop.To.Path}, so it became a dead letter",
    };
}
