using ActorLab.Playground;
using Akka.Actor.Internal;
using Akka.Dispatch;
using static ActorLab.Seeded.DotNetInternals.OfBrowser;

namespace ActorLab.BrowserCluster;

/// <summary>Gives a program's converted calls the event loop's <see cref="VirtualThread"/>.</summary>
public sealed class LoopThreads : IThreads
{
    /// <summary>The state of each task that runs a plain handler.</summary>
    private static readonly object HandlerMark = new();

    /// <summary>Another dispatcher, such as the test kit's, may run its actor on the sender's thread, which must block too.</summary>
    public bool CanYield => InternalCurrentActorCellKeeper.Current is not { } cell
        || (cell.Dispatcher is LoopDispatchers.LoopDispatcher
            && (TaskScheduler.Current is ActorTaskScheduler || CurrentTask(null)?.AsyncState == HandlerMark));

    public bool HasBlockedCall => EventLoop.Current.Thread.Outermost is not null;

    /// <summary>Called before a process's <c>Main</c>, whose thread never takes the work of the pool.</summary>
    public static void KeepThread() => EventLoop.Current.Thread.Holds++;

    public void Block(Task awaited, Action continuation) => EventLoop.Current.Thread.Block(awaited, continuation);

    public Task RunHandler(Func<Task> handler)
    {
        var start = new Task<Task>(_ => handler(), HandlerMark);
        start.RunSynchronously(TaskScheduler.Default);
        return start.Result;
    }

    public Task<IDisposable> Lock(object gate) => OwnLocks.Take(gate, CanYield);
}
