using ActorLab.Agent;
using ActorLab.Seeded;
using Akka.Actor;
using Akka.Dispatch.SysMsg;

namespace ActorLab.BrowserCluster;

/// <summary>
/// An actor whose code blocks. On a real thread, Akka would still be inside that code, and so would do nothing else for the actor. Here the
/// call has returned, so the mailbox is suspended, and two hooks put off the system messages and the receive time-out until it goes on.
/// </summary>
public sealed class BlockedActor
{
    private const string Cell = "Akka.Actor.ActorCell";

    private static readonly TimeSpan SuspectAfter = TimeSpan.FromSeconds(2);

    private readonly ActorCell _cell;
    private readonly Queue<Action> _putOff = new();
    private int _calls;
    private string _place = "";
    private bool _hasContinuation;

    private BlockedActor(ActorCell cell) => _cell = cell;

    private static EventLoop Loop => EventLoop.Current;

    [Hook(Cell, "SystemInvoke(ISystemMessage)", "Akka", IsBefore = true, MaySkip = true)]
    public static bool PutOffSystemMessage(object cell, ref ISystemMessage message)
    {
        if (Find(cell) is not { } actor)
        {
            return false;
        }

        actor.PutOff(message);
        return true;
    }

    [Hook(Cell, "CheckReceiveTimeout(Boolean)", "Akka", IsBefore = true, MaySkip = true)]
    public static bool PutOffTimeout(object cell, ref bool reschedules)
    {
        if (Find(cell) is not { } actor)
        {
            return false;
        }

        var isRescheduled = reschedules;
        actor._putOff.Enqueue(() =>
        {
            if (!actor._cell.IsTerminated)
            {
                actor._cell.CheckReceiveTimeout(isRescheduled);
            }
        });
        return true;
    }

    /// <summary>Each blocked call holds its actor until it calls <see cref="Release"/>.</summary>
    internal static BlockedActor Hold(ActorCell cell)
    {
        if (Find(cell) is not { } actor)
        {
            Loop.BlockedActors[cell] = actor = new BlockedActor(cell);
            AkkaInternals.SuspendMailbox.Call(cell.Dispatcher, cell);
            (cell.Dispatcher as ILimitedDispatcher)?.Limit?.Take();
        }

        if (Loop.Thread.Outermost is null)
        {
            actor._place = CodeGuard.PlaceInWords;
        }

        actor._calls++;
        return actor;
    }

    /// <summary>If something that was put off blocks again, the hooks put off the rest again, in its order.</summary>
    internal void Release()
    {
        if (--_calls > 0)
        {
            return;
        }

        Loop.BlockedActors.Remove(_cell);
        (_cell.Dispatcher as ILimitedDispatcher)?.Limit?.Release();
        AkkaInternals.ResumeMailbox.Call(_cell.Dispatcher, _cell);
        (ThreadContext.None with { Cell = _cell }).Restore();
        while (_putOff.TryDequeue(out var work))
        {
            work();
        }
    }

    private static BlockedActor? Find(object cell) =>
        Loop.BlockedActors is { Count: > 0 } blocked ? blocked.GetValueOrDefault((ActorCell)cell) : null;

    private void PutOff(ISystemMessage message)
    {
        _putOff.Enqueue(() =>
        {
            if (_cell.IsTerminated)
            {
                _cell.SendSystemMessage(message); // The dead letters answer a Watch.
            }
            else
            {
                AkkaInternals.SystemInvoke.Call(_cell, message);
            }
        });
        if (!_hasContinuation && message.GetType() == (Type)AkkaInternals.Continuation.Info)
        {
            _hasContinuation = true;
            Loop.After(SuspectAfter, Loop.Process, WarnOfDeadlock);
        }
    }

    /// <summary>A task does not show what it waits for, so the deadlock is not certain.</summary>
    private void WarnOfDeadlock()
    {
        if (_calls > 0)
        {
            Loop.Warn?.Invoke($"[{_cell.Self.Path.Name}] It blocks at {_place}, and one of its own async methods cannot go on until "
                + "that call ends. If the call waits for that method, this is a deadlock: use await.");
        }
    }
}
