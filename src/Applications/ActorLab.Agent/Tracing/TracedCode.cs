using System.Diagnostics;
using ActorLab.Seeded;

namespace ActorLab.Agent;

/// <summary>One of the user's actors, while its code runs.</summary>
/// <param name="Name">See <see cref="ActorPlace.Title"/>.</param>
/// <param name="Turn">Stands for the message that it is handling; null between messages.</param>
internal sealed record ActorTurn(string Name, Act? Turn);

/// <summary>
/// Follows an operation through the user's methods in one process: the calls that they make, the methods that those calls lead to, and
/// the exceptions that they catch or end with. A call is the cause of all that it sets off.
/// </summary>
internal sealed class TracedCode(ActLog log, ValueText text)
{
    private const int MaxCommands = 4;

    private readonly World _world = World.Current;
    private readonly List<Act> _failures = [];

    /// <summary>The calls whose tasks had not finished when the user's code last ran.</summary>
    private readonly List<CallValues> _open = [];

    /// <summary>The methods whose last act was to catch an exception.</summary>
    private readonly Dictionary<string, Act> _caught = [];

    /// <summary>The last step in which the user's code has run.</summary>
    private long _step = -1;

    /// <summary>The call that has just returned, and that the next <c>await</c> is for.</summary>
    private Act? _awaited;

    /// <summary>StackExchange.Redis sends a command, for the user's code or for a package that the user's code has called.</summary>
    public static void SendsToRedis(object command)
    {
        if (World.Current.Cause is { Kind: ActKind.Call, Call: { Commands.Count: < MaxCommands, Took: null } call }
            && command.GetType().GetProperty("Command")?.GetValue(command) is Enum name)
        {
            call.Commands.Add($"{name}");
        }
    }

    /// <param name="site">Where the code is.</param>
    /// <param name="actor">The actor that it runs in; null for none.</param>
    public ProbeFollower? Reaches(ProbeSite site, ActorTurn? actor)
    {
        var isFirstOfStep = EntersStep();
        switch (site.Kind)
        {
            case ProbeKind.Entry when isFirstOfStep && actor is null && _world.Cause is { Kind: ActKind.Call, Call: not null }:
                return new(values => Begins(site, values));
            case ProbeKind.Call when actor is not { Turn: null } || _world.Cause is not null:
                return Calls(site, actor);
            case ProbeKind.Await or ProbeKind.AwaitItem:
                return Awaits(site);
            case ProbeKind.Catch:
                return new(values => Catches(site, actor, values[0] as Exception));
            case ProbeKind.Failure when actor is null:
                return new(values => Fails(site, values[0] as Exception));
            case ProbeKind.ServiceEnd when _caught.Remove(site.Method, out var caught):
                log.Add(new Act(ActKind.End, "returns, and nothing starts it again", caught) { Method = site.Method, Source = site.Line });
                return null;
            default:
                return null; // a method that the user's own code calls, or one that no operation has led to
        }
    }

    /// <summary>A cancellation is how a host stops its services. A time-out of <c>HttpClient</c> only looks like one.</summary>
    private static bool IsStop(Exception thrown) => thrown is OperationCanceledException { InnerException: not TimeoutException };

    /// <summary>Of a call in a helper. Below a continuation, the stack has the code that has finished, and not the caller.</summary>
    private static SourceLine? CallerOf(SourceLine line)
    {
        var frames = new StackTrace(fNeedFileInfo: true).GetFrames()
            .TakeWhile(frame => frame.GetMethod()?.DeclaringType is var type && type != typeof(ExecutionContext) && type != typeof(Task));
        return Caller.LinesIn(new StackTrace(frames), Caller.IsUsers).Take(2)
            .FirstOrDefault(outer => outer.File != line.File && !outer.IsGenerated());
    }

    /// <summary>Describes a result before the user's code can change it.</summary>
    /// <returns>False while there is none.</returns>
    private static bool KeepsEnd(CallValues call)
    {
        var end = call.End!();
        if (end is CallOutcome.Open)
        {
            return false;
        }

        call.End = () => end;
        return true;
    }

    /// <returns>Whether no code of the user's has run in this step yet.</returns>
    private bool EntersStep()
    {
        var isFirst = _step != _world.Log.Count;
        _step = _world.Log.Count;
        _open.RemoveAll(KeepsEnd);
        return isFirst;
    }

    private void Begins(ProbeSite site, object?[] values) => _world.Cause =
        Add(ActKind.Entry, site.Method, site, null, new(text.Arguments(site.Parameters, values)) { IsEntry = true });

    private Act Add(ActKind kind, string what, ProbeSite site, ActorTurn? actor, CallValues? call = null) =>
        log.Add(new Act(kind, what, actor?.Turn ?? _world.Cause)
        {
            Actor = actor?.Name ?? "",
            Method = site.Method,
            Source = site.Line,
            CalledFrom = kind == ActKind.Call ? CallerOf(site.Line) : null,
            Call = call,
        });

    private ProbeFollower Calls(ProbeSite site, ActorTurn? actor)
    {
        var cause = _world.Cause;
        Act? act = null;
        return new(Starts, Returns);

        void Starts(object?[] values)
        {
            var target = ValueText.TargetOf(values[0]);
            if (values[0] is Stream or TextWriter && target is null)
            {
                return; // not a file
            }

            var arguments = text.Arguments(site.Parameters, values.Skip(1));
            var call = new CallValues(arguments) { Target = target, IsDropped = site.Use == TaskUse.Dropped };
            _world.Cause = act = Add(ActKind.Call, site.Callee.Split('<')[0], site, actor, call);
            _caught.Remove(site.Method);
        }

        void Returns(object?[] result)
        {
            _world.Cause = cause;
            _awaited = site.Use == TaskUse.Awaited ? act : null;
            if (act is { Call: { } call })
            {
                call.End = result is [var value] ? text.EndOf(value) : () => new CallOutcome.Returned(null);
                call.Took = site.Use == TaskUse.NoTask ? _world.Now - act.At : null;
                RecentItems.Keep(_open, call);
            }

            EntersStep();
        }
    }

    /// <summary>
    /// A library may answer the calls of many operations in one step, so the code goes on with the cause that it had. An item of a stream
    /// brings its own cause, and so does a method of the user's that has just finished.
    /// </summary>
    private ProbeFollower Awaits(ProbeSite site)
    {
        var cause = _world.Cause;
        var awaited = _awaited;
        _awaited = null;
        return new(_ =>
        {
            if (EntersStep() && site.Kind == ProbeKind.Await)
            {
                _world.Cause = cause;
            }

            awaited?.Call!.Took = _world.Now - awaited.At;
        });
    }

    private void Catches(ProbeSite site, ActorTurn? actor, Exception? thrown)
    {
        if (thrown is not null && (!IsStop(thrown) || _world.Cause is not null))
        {
            var act = Add(ActKind.Failure, $"catches {ValueText.Of(thrown)}", site, actor);
            act.Thrown = thrown;
            if (!IsStop(thrown))
            {
                _caught[site.Method] = act;
            }
        }
    }

    /// <summary>An exception is told once, with the methods that it ends.</summary>
    private void Fails(ProbeSite site, Exception? thrown)
    {
        if (thrown is null || (IsStop(thrown) && _world.Cause is null))
        {
            return;
        }

        if (_failures.FindLast(one => one.Thrown == thrown) is { } told && told.Operation == _world.Cause?.Operation)
        {
            if (site.Method.Length > 0 && site.Method != told.Method && !told.Text.EndsWith(site.Method, StringComparison.Ordinal))
            {
                told.Text += $", and so does {site.Method}";
            }

            return;
        }

        var line = Caller.LinesIn(new StackTrace(thrown, fNeedFileInfo: true), Caller.IsUsers).FirstOrDefault();
        var act = Add(ActKind.Failure, $"ends with {ValueText.Of(thrown)}", site with { Line = line ?? site.Line }, null);
        act.Thrown = thrown;
        RecentItems.Keep(_failures, act);
    }
}
