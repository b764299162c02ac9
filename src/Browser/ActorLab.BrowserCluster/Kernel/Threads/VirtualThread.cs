using ActorLab.Agent;

namespace ActorLab.BrowserCluster;

/// <summary>
/// A thread that a program would have on a real machine. When a converted call blocks, it and then each of its converted callers hands its
/// continuation to <see cref="Block"/>. That chain stands for the thread's stack: its calls go on from the innermost, each with the actor
/// and the scheduler that it had. <see cref="BlockedActor"/> keeps the actor from doing anything else, and <see cref="OwnLocks"/> lets a
/// lock belong to a thread. A call that could not be converted waits on the page's real stack: see <see cref="NestedWaits"/>.
/// </summary>
internal sealed class VirtualThread
{
    /// <summary>The last call that has blocked since the thread went on; null if none has.</summary>
    public Call? Outermost { get; set; }

    public void Block(Task awaited, Action continuation)
    {
        var context = ThreadContext.Capture();
        var actor = context.Cell is null ? null : BlockedActor.Hold(context.Cell);
        var call = new Call(awaited, continuation, context, actor, context.Cell?.CurrentMessage);
        if (Outermost is null)
        {
            ResumeWhenReady(call);
        }
        else
        {
            Outermost.Caller = call;
        }

        Outermost = call;
    }

    private void ResumeWhenReady(Call call)
    {
        var loop = EventLoop.Current;
        var process = loop.Process;
        call.Awaited.ContinueWith(
            _ => loop.Post(process, new Action(() => Resume(call))),
            CancellationToken.None, TaskContinuationOptions.ExecuteSynchronously, TaskScheduler.Default);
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
