using ActorLab.Agent;
using Akka.Actor.Internal;

namespace ActorLab.BrowserCluster;

/// <summary>
/// A thread that a program would have on a real machine. When a converted call blocks, it and then each of its converted callers hands its
/// continuation to <see cref="Block"/>. That chain stands for the thread's stack: its calls go on from the innermost, each with the actor
/// and the scheduler that it had. <see cref="BlockedActor"/> keeps the actor from doing anything else, and <see cref="OwnLocks"/> lets a
/// lock belong to a thread. A call that could not be converted waits on the page's real stack: see <see cref="NestedWaits"/>.
/// </summary>
internal sealed class VirtualThread
{
    private (string File, int Line) _blockedAt;

    /// <summary>The last call that has blocked since the thread went on; null if none has.</summary>
    public Call? Outermost { get; set; }

    /// <summary>While it is not 0, a real thread could not take other work: it blocks, or it is the main thread of its process.</summary>
    public int Holds { get; set; }

    /// <summary>The context with which an async twin has just ended. A synchronous method leaves its context to its caller.</summary>
    public ExecutionContext? ReturnedContext { get; set; }

    /// <summary>How long it has blocked in the items of <see cref="Parallel"/> loops.</summary>
    public TimeSpan InParallelLoops { get; set; }

    public void Block(Task awaited, Action continuation)
    {
        Holds++;
        ThreadReturns.AreOpen = true;
        var context = ThreadContext.Capture();
        var actor = context.Cell is null ? null : BlockedActor.Hold(context.Cell);
        var call = new Call(awaited, continuation, context, actor, context.Cell?.CurrentMessage);
        if (Outermost is null)
        {
            _blockedAt = CodeGuard.Place ?? _blockedAt;
            ResumeWhenReady(call);
        }
        else
        {
            Outermost.Caller = call;
        }

        Outermost = call;
    }

    /// <summary>Waits on the page's real stack until the calls that have blocked would have returned.</summary>
    public void AwaitBlockedCalls()
    {
        var loop = EventLoop.Current;
        var cell = InternalCurrentActorCellKeeper.Current;
        var message = cell?.CurrentMessage;
        var actor = cell is null ? null : BlockedActor.Hold(cell);
        var hasReturned = false;
        CodeGuard.MayBlock(_blockedAt.File, _blockedAt.Line);
        Block(Task.CompletedTask, () => hasReturned = true);
        while (!hasReturned)
        {
            loop.RunUntil(loop.Now + TimeSpan.FromSeconds(1), () => hasReturned);
            CodeGuard.RequireNotBlockedLong(loop.Now, _blockedAt);
        }

        Outermost = null;
        if (actor is not null)
        {
            AkkaInternals.MessageInHand.Set(cell!, message);
            loop.Post(loop.Process, new Action(actor.Release)); // The handler has not ended yet.
        }
    }

    private void ResumeWhenReady(Call call)
    {
        var loop = EventLoop.Current;
        var process = loop.Process;
        var pool = PoolStarvation.UsesPool(call.Context.Cell) ? process.Pool : null;
        pool?.Block(_blockedAt);
        call.Awaited.ContinueWith(
            _ => loop.Post(process, new Action(GoOn)),
            CancellationToken.None, TaskContinuationOptions.ExecuteSynchronously, TaskScheduler.Default);

        void GoOn()
        {
            pool?.Release();
            Resume(call);
        }
    }

    private void Resume(Call innermost)
    {
        EventLoop.Current.Thread = this;
        for (var call = innermost; call is not null; call = call.Caller)
        {
            if (!call.Awaited.IsCompleted)
            {
                ResumeWhenReady(call);
                return;
            }

            if (Run(call) is { } blockedAgain)
            {
                blockedAgain.Caller = call.Caller;
                return;
            }
        }
    }

    /// <returns>The outermost call that has blocked meanwhile, if any has.</returns>
    private Call? Run(Call call)
    {
        Outermost = null;
        Holds--;
        call.Context.Restore();
        try
        {
            SetMessage(call.Message);
            call.Continuation();
            var blocked = Outermost;
            SetMessage(null);
            EventLoop.Current.Thread = null; // What the actor has put off is not called by this thread's callers.
            call.Actor?.Release();
            return blocked;
        }
        finally
        {
            EventLoop.Current.Thread = this;
            ThreadContext.None.Restore();
        }

        void SetMessage(object? message)
        {
            if (call.Context.Cell is { } cell)
            {
                AkkaInternals.MessageInHand.Set(cell, message);
            }
        }
    }

    /// <param name="Awaited">What it waits for.</param>
    /// <param name="Continuation">The rest of its function.</param>
    /// <param name="Context">As it was when the call blocked.</param>
    /// <param name="Actor">Null outside any actor.</param>
    /// <param name="Message">The one that the actor handles.</param>
    internal sealed record Call(Task Awaited, Action Continuation, ThreadContext Context, BlockedActor? Actor, object? Message)
    {
        public Call? Caller { get; set; }
    }
}
