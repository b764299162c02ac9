using System.Diagnostics;
using System.Reflection;
using System.Runtime.Loader;
using ActorLab.Seeded;
using Akka.Actor;
using Akka.Actor.Internal;
using Akka.Event;

namespace ActorLab.Agent;

/// <summary>Turns the probes of one process into acts: what the user's code sends, handles and persists, where, and why.</summary>
internal sealed class ActTracer(NodeAgent node, ActLog log) : IProbeListener
{
    private readonly World _world = World.Current;
    private readonly TracedMessages _messages = new(log);
    private readonly List<TracedActor> _actors = [];

    /// <summary>Where the code has made the <c>Props</c> of each class of actor.</summary>
    private readonly Dictionary<string, SourceLine> _props = [];

    private TracedActor? Running => ActorOf(InternalCurrentActorCellKeeper.Current);

    public void Enters(string method, object?[] arguments)
    {
        switch (method, arguments)
        {
            case (AkkaProbes.Tell, [IActorRef to, { } message, var sender]):
                Tells(to, message, sender as IActorRef);
                break;
            case (AkkaProbes.Invoke, [ActorCell cell, Envelope envelope]):
                _world.Cause = null;
                Takes(ActorOf(cell), envelope.Message);
                break;
            case (AkkaProbes.Starts, [ActorCell { Props.Type: { } type } cell]) when IsUsers(type.Assembly):
                Starts(cell, _props.GetValueOrDefault(type.Name));
                break;
            case (AkkaProbes.Throws, [ActorCell cell, Exception thrown, ..]):
                var stack = new StackTrace(thrown.GetBaseException(), fNeedFileInfo: true);
                ActorOf(cell)?.Lives($"throws {Exceptions.Describe(thrown)}", Caller.LinesIn(stack, IsUsers).FirstOrDefault());
                break;
            case (AkkaProbes.Stops, [ActorCell cell]):
                ActorOf(cell)?.Stops();
                _actors.RemoveAll(actor => actor.HasStopped);
                break;
            default:
                break; // an actor of Akka's own
        }
    }

    public bool Enters(SourceLine line)
    {
        var begins = Running?.Handles(line) ?? !node.Config.HasCluster;
        var breaks = begins && _world.Now >= log.BreaksAt;
        log.BreaksAt = breaks ? null : log.BreaksAt;
        return breaks;
    }

    public void Calls(string method, SourceLine line)
    {
        var actor = Running;
        if (method.Split('<', '>') is [var name, var type, _] && name.Contains("Props", StringComparison.Ordinal))
        {
            _props[type] = line;
        }
        else if (actor is not null && method.StartsWith("Eventsourced.Persist", StringComparison.Ordinal))
        {
            EventsOf(actor).Persists(line);
        }
        else if ((actor?.Turn ?? _world.Cause) is { } cause)
        {
            log.Add(new Act(ActKind.Call, $"calls {method.Split('<')[0].Replace("IActorContext", "Context", StringComparison.Ordinal)}")
            {
                Actor = actor?.Name ?? "",
                Source = line,
                CalledFrom = UsersLines().Take(2).FirstOrDefault(outer => outer.File != line.File),
                Cause = cause,
            });
        }
    }

    /// <inheritdoc cref="TracedEvents.Stores"/>
    public void Stores(string[] ids, Task storing)
    {
        using var outside = new HookSwitch.Off();
        foreach (var actor in _actors)
        {
            actor.Events?.Stores(ids, storing);
        }
    }

    private static bool IsOfPersistence(object message) => message.GetType().Namespace == "Akka.Persistence";

    private void Starts(ActorCell cell, SourceLine? props)
    {
        var isAgain = _actors.RemoveAll(actor => actor.Cell == cell) > 0;
        _actors.Add(new TracedActor(cell, log));
        _actors[^1].Lives(isAgain ? "restarts" : $"starts under {TracedActor.NameOf(cell.Parent)}", props);
    }

    private void Takes(TracedActor? actor, object message)
    {
        if (actor is null)
        {
            return;
        }

        if (IsOfPersistence(message))
        {
            EventsOf(actor).Takes(message);
            return;
        }

        var own = TracedMessages.Unwrap(message);
        var sending = _messages.Take(own, actor.Cell.Self);
        var place = $"{actor.Name} on {_world.Process.Name}";
        sending?.Fate = () => $"{place} stashed or ignored it, and {(actor.HasStopped ? "then stopped" : "never handled it")}";
        actor.Takes(ActKind.Receive, sending?.Text ?? ObjectText.Of(own), sending);
        if (message is PoisonPill or Kill)
        {
            actor.Handles(null);
        }
    }

    private void Tells(IActorRef to, object message, IActorRef? sender)
    {
        var cell = InternalCurrentActorCellKeeper.Current;
        var actor = ActorOf(cell);
        if (message is DeadLetter dead)
        {
            var clause = $"it became a dead letter on {_world.Process.Name}, at {dead.Recipient?.Path.Name}";
            var lost = dead.Message is null ? null : _messages.SendingOf(TracedMessages.Unwrap(dead.Message));
            lost?.Fate = lost.Fate is null || lost.IsAnswer ? lost.Fate : () => clause;
        }
        else if (actor is not null && IsOfPersistence(message))
        {
            EventsOf(actor).Tells(to, message);
        }
        else if (message is not (LogEvent or IActorTelemetryEvent or UnhandledMessage)
            && message.GetType().FullName != AkkaInternals.RemoteMessage.TypeName)
        {
            var own = TracedMessages.Unwrap(message);
            var sending = actor is not null || cell is null ? Sending(actor, to, own, sender) : PassedOn(cell, to, own, sender);
            if (sending is not null)
            {
                _messages.Passes(sending, own, sender, to, node.NameOf);
            }
        }
    }

    /// <returns>Null if it is not the user's code that sends, nor a timer or <c>PipeTo</c> with a message of the user's.</returns>
    private Act? Sending(TracedActor? actor, IActorRef to, object message, IActorRef? sender)
    {
        var cause = actor?.Turn ?? _world.Cause;
        var isUsers = UserMessages.Within(message) is not null;
        if (actor is null && cause is null && !isUsers)
        {
            return null;
        }

        // A reference that is done with hands the message on to the dead letters.
        if (to.Path.Name == "deadLetters" && _messages.LastSent is { } handedOn && ReferenceEquals(handedOn.Message, message))
        {
            return handedOn.Sending;
        }

        var code = UsersLines().FirstOrDefault();
        if (code is null && !isUsers)
        {
            return null;
        }

        var sending = log.Add(new Act(ActKind.Send, ObjectText.Of(message))
        {
            Actor = actor?.Name ?? "",
            Source = code,
            Cause = cause,
            Target = TracedActor.NameOf(to),
            IsAnswer = TracedMessages.IsPromise(to),
            IsQuestion = TracedMessages.IsPromise(sender) && !ReferenceEquals(sender, actor?.Cell.Sender),
        });
        if (sending.IsQuestion)
        {
            _messages.Asks(sender!, sending);
        }

        return sending;
    }

    /// <summary>One of Akka's actors hands a message on, brings it from another node, or answers the user's question itself.</summary>
    private Act? PassedOn(ActorCell by, IActorRef to, object message, IActorRef? sender)
    {
        var isUsers = UserMessages.Within(message) is not null;
        var known = !isUsers ? null
            : _messages.SendingOf(message) ?? (by.Props.Type?.Name == "EndpointReader" ? _messages.Arrives(message, sender, to) : null);
        if (known is not null || !TracedMessages.IsPromise(to) || _messages.QuestionOf(to) is not { } question)
        {
            return known;
        }

        question.Fate = null;
        var text = ObjectText.Of(message, depth: 3);
        return log.Add(new Act(ActKind.Send, text) { Actor = question.Target, Cause = question, IsAnswer = true });
    }

    private IEnumerable<SourceLine> UsersLines() => Caller.LinesIn(new StackTrace(fNeedFileInfo: true), IsUsers);

    private TracedEvents EventsOf(TracedActor actor) => actor.Events ??= new TracedEvents(actor, node.Journal);

    private TracedActor? ActorOf(ActorCell? cell) => cell is null ? null : _actors.FindLast(actor => actor.Cell == cell);

    private bool IsUsers(Assembly assembly) => AssemblyLoadContext.GetLoadContext(assembly) is IUsersAssemblies context
        && (context.IsUsers(assembly) || assembly.GetName().Name == Path.GetFileNameWithoutExtension(node.Config.Description));
}
