using System.Diagnostics;
using System.Reflection;
using System.Runtime.Loader;
using ActorLab.Seeded;
using Akka.Actor;
using Akka.Actor.Internal;
using Akka.Event;

namespace ActorLab.Agent;

/// <summary>Turns the probes of one process into acts: what the user's code sends, handles and persists, where, and why.</summary>
internal sealed class ActTracer : IProbeListener
{
    private readonly World _world = World.Current;
    private readonly NodeAgent _node;
    private readonly ActLog _log;
    private readonly RemoteMessages _remote;
    private readonly TracedMessages _messages;
    private readonly TracedStreams _streams;
    private readonly TracedCode _code;
    private readonly TracedRequests _requests;
    private readonly TracedSetUp _setUp;
    private readonly List<TracedActor> _actors = [];

    /// <summary>Where the code has made the <c>Props</c> of each class of actor.</summary>
    private readonly Dictionary<string, SourceLine> _props = [];

    public ActTracer(NodeAgent node, ActLog log)
    {
        (_node, _log) = (node, log);
        _remote = new(log, node.NameOf);
        _messages = new(_remote, log, type => IsUsers(type.Assembly));
        _streams = new(log, IsUsers);
        _code = new(log, new ValueText(IsUsers));
        _requests = new(log, IsUsers);
        _setUp = new(log);
    }

    private TracedActor? Running => ActorOf(InternalCurrentActorCellKeeper.Current);

    public void Enters(string method, object?[] arguments)
    {
        switch (method, arguments)
        {
            case (AkkaProbes.Tell, [IActorRef to, { } message, var sender]):
                Tells(to, message, sender as IActorRef);
                break;
            case (AkkaProbes.RouteeSends or AkkaProbes.RouteeAsks, [Akka.Routing.Routee, { } message, _]):
                _messages.Routes(message);
                break;
            case (AkkaProbes.Invoke, [ActorCell cell, Envelope envelope]):
                _world.Cause = null;
                Takes(cell, envelope);
                break;
            case (AkkaProbes.Stashes, _) when Running is { } actor:
                var place = $"{actor.Name} on {_world.Process.Name}";
                actor.Skips(() => $"{place} stashed it, and {(actor.HasStopped ? "then stopped" : "never handled it")}");
                break;
            case (AkkaProbes.Ignores, _) when Running is { } actor:
                var clause = $"{actor.Name} on {_world.Process.Name} had no handler for it";
                actor.Skips(() => clause);
                break;
            case (AkkaProbes.StreamStarts, [{ } graph, ..]):
                _streams.Starts(graph);
                break;
            case (AkkaProbes.StageFails or AkkaProbes.StreamFails or CallProbes.ObserverFails, [{ } part, .., Exception thrown]):
                _streams.Fails(part, thrown);
                break;
            case (CallProbes.RedisAsks or CallProbes.RedisWaits, [_, { } command, ..]):
                TracedCode.SendsToRedis(command);
                break;
            case (AkkaProbes.Starts, [ActorCell { Props.Type: { } type } cell]) when IsUsers(type.Assembly):
                Starts(cell, _props.GetValueOrDefault(type.Name));
                break;
            case (AkkaProbes.Throws, [ActorCell cell, Exception thrown, ..]):
                var stack = new StackTrace(thrown.GetBaseException(), fNeedFileInfo: true);
                ActorOf(cell)?.Lives(new ActDetail.Threw(Exceptions.Describe(thrown)), Caller.LinesIn(stack, IsUsers).FirstOrDefault());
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
        var begins = Running?.Handles(line) ?? !_node.Config.HasCluster;
        var breaks = begins && _world.Now >= _log.BreaksAt;
        if (breaks)
        {
            _log.BreaksAt = null;
        }

        return breaks;
    }

    public ProbeFollower? Reaches(ProbeSite site)
    {
        var actor = Running;
        if (site.Callee.Split('<', '>') is ["Props.Create" or "DependencyResolver.Props" or "IDependencyResolver.Props", .. var rest])
        {
            _props[rest.FirstOrDefault("")] = site.Line;
            return null;
        }

        if (actor is not null && site.Callee.StartsWith("Eventsourced.Persist", StringComparison.Ordinal))
        {
            EventsOf(actor).Persists(site.Line);
            return null;
        }

        return _setUp.Reaches(site) ?? _code.Reaches(site, actor);
    }

    /// <summary>What an actor throws is told when its supervisor hears of it.</summary>
    public void Throws(Exception thrown)
    {
        if (_world.Cause is { Operation: not null } cause && InternalCurrentActorCellKeeper.Current is null)
        {
            var isOpen = cause.Request?.Call!.End?.Invoke() is CallOutcome.Open;
            _log.Add(new Act(ActKind.Throw, "") { Thrown = thrown, Cause = cause, IsWithinRequest = isOpen });
        }
    }

    public void Sends(HttpRequestMessage request) => _requests.Sends(request);

    public void HasSent(HttpRequestMessage request, Task<HttpResponseMessage> answer) => _requests.HasSent(request, answer);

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
        _actors.Add(new TracedActor(cell, _log));
        var isEntity = (cell.Parent as ActorRefWithCell)?.Underlying.Props.Type?.FullName == "Akka.Cluster.Sharding.Shard";
        _actors[^1].Lives(isAgain ? new ActDetail.Restarted() : new ActDetail.Started(TracedActor.NameOf(cell.Parent), isEntity), props);
    }

    private void Takes(ActorCell cell, Envelope envelope)
    {
        var message = envelope.Message;
        if (ActorOf(cell) is not { } actor)
        {
            _messages.TakenByLibrary(cell, envelope);
            return;
        }

        if (IsOfPersistence(message))
        {
            EventsOf(actor).Takes(message);
            return;
        }

        var own = TracedMessages.Unwrap(message);
        var sending = _messages.Take(own, actor.Cell.Self);
        sending?.Fate = null;
        var isAsSent = sending?.Text.StartsWith(ObjectText.NameOf(own.GetType()), StringComparison.Ordinal) == true;
        actor.Takes(isAsSent ? sending!.Text : ObjectText.Of(own), sending);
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
            var sending = _messages.TakeRouted(own)
                ?? (actor is not null || cell is null ? Sending(actor, to, message, sender) : PassedOn(cell, to, own, sender));
            if (sending is not null)
            {
                _messages.Passes(sending, own, sender, to);
            }
        }
    }

    /// <returns>Null if it is not the user's code that sends, nor a timer or <c>PipeTo</c> with a message of the user's.</returns>
    private Act? Sending(TracedActor? actor, IActorRef to, object wrapped, IActorRef? sender)
    {
        var message = TracedMessages.Unwrap(wrapped);
        var isUsers = _messages.IsUsers(message);
        if (isUsers || TracedMessages.IsPromise(to))
        {
            actor?.Handles(null); // its handler may be in a package's base class, which has no probes
        }

        var cause = actor?.Turn ?? _world.Cause;
        if (actor is null && cause is null && !isUsers)
        {
            return null;
        }

        // A reference that is done with hands the message on to the dead letters.
        if (to.Path.Name == "deadLetters" && _messages.LastSent is { } handedOn && ReferenceEquals(handedOn.Message, message))
        {
            return handedOn.Sending;
        }

        var stack = new StackTrace(fNeedFileInfo: true);
        var code = Caller.LinesIn(stack, IsUsers).FirstOrDefault();
        if (code is null && _messages.Relayed(message) is { } relayed)
        {
            return relayed;
        }

        if (!isUsers && (code is null || IsWithin("Akka.Streams", stack)))
        {
            return null;
        }

        var sending = _log.Add(new Act(ActKind.Send, ObjectText.Of(message))
        {
            Actor = actor?.Name ?? "",
            Source = code,
            Cause = cause,
            Target = wrapped is ActorSelectionMessage { Elements: [.., var last] } ? $"{last}" : TracedActor.NameOf(to),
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
        var isUsers = _messages.IsUsers(message);
        var isFromOtherNode = by.Props.Type?.Name == "EndpointReader";
        var known = isFromOtherNode ? _remote.Arrives(message, sender, to, isUsers)
            : isUsers ? _messages.HandedOn(by, message)
            : TracedMessages.IsPromise(sender) && _messages.SendingOf(message) is { IsQuestion: true } asked ? asked
            : null;
        if (known is not null || !TracedMessages.IsPromise(to) || _messages.QuestionOf(to) is not { } question)
        {
            return known;
        }

        question.Fate = null;
        var text = ObjectText.Of(message, depth: 3);
        if (isFromOtherNode)
        {
            // Who has answered there is not known.
            _world.Cause = _log.Add(new Act(ActKind.Call, $"gets the answer {text}") { Actor = question.Actor, Cause = question });
            return null;
        }

        return _log.Add(new Act(ActKind.Send, text) { Actor = question.Target, Cause = question, IsAnswer = true });
    }

    /// <summary>Whether code of this namespace is running, and has not called back into the user's.</summary>
    private bool IsWithin(string space, StackTrace stack) => stack.GetFrames().Select(frame => frame.GetMethod()?.DeclaringType)
        .OfType<Type>().TakeWhile(type => !IsUsers(type.Assembly))
        .Any(type => type.Namespace?.StartsWith(space, StringComparison.Ordinal) == true);

    private TracedEvents EventsOf(TracedActor actor) => actor.Events ??= new TracedEvents(actor, _node.Journal);

    private TracedActor? ActorOf(ActorCell? cell) => cell is null ? null : _actors.FindLast(actor => actor.Cell == cell);

    private bool IsUsers(Assembly assembly) => AssemblyLoadContext.GetLoadContext(assembly) is IUsersAssemblies context
        && (context.IsUsers(assembly) || assembly.GetName().Name == Path.GetFileNameWithoutExtension(_node.Config.Description));
}
