using Akka.Actor;
using Akka.Actor.Internal;

namespace ActorLab.Testing;

/// <summary>
/// Makes a node's test actor the sender of whatever its script tells. Akka keeps the implicit sender in the thread, and the scripts of
/// all nodes share their threads, so it is set again whenever a script resumes.
/// </summary>
internal sealed class ImplicitSender(SpecNode node) : SynchronizationContext
{
    public Task Run(Func<Task> script)
    {
        Task running = null!;
        Send(_ => running = script(), null);
        return running;
    }

    public override void Post(SendOrPostCallback d, object? state) => ThreadPool.QueueUserWorkItem(_ => Send(d, state));

    public override void Send(SendOrPostCallback d, object? state)
    {
        var (context, sender) = (Current, InternalCurrentActorCellKeeper.Current);
        SetSynchronizationContext(this);
        InternalCurrentActorCellKeeper.Current = (node.TestActorIfUp as ActorRefWithCell)?.Underlying as ActorCell;
        try
        {
            d(state);
        }
        finally
        {
            SetSynchronizationContext(context);
            InternalCurrentActorCellKeeper.Current = sender;
        }
    }
}
