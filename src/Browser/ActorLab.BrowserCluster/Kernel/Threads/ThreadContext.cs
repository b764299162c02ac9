using Akka.Actor;
using Akka.Actor.Internal;
using static ActorLab.Seeded.DotNetInternals.OfBrowser;

namespace ActorLab.BrowserCluster;

/// <summary>What a thread knows about its current work. The steps that run during a wait must not inherit it.</summary>
internal sealed record ThreadContext(ActorCell? Cell, Task? Task, SynchronizationContext? Synchronization, ExecutionContext? Execution)
{
    /// <summary>The first wait is that of the page, which has no context.</summary>
    public static readonly ThreadContext None = new(null, null, null, ExecutionContext.Capture());

    public static ThreadContext Capture() =>
        new(InternalCurrentActorCellKeeper.Current, CurrentTask(null), SynchronizationContext.Current, ExecutionContext.Capture());

    public void Restore()
    {
        InternalCurrentActorCellKeeper.Current = Cell;
        CurrentTask(null) = Task;
        SynchronizationContext.SetSynchronizationContext(Synchronization);
        ExecutionContext.Restore(Execution ?? None.Execution!);
    }
}
