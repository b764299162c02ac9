using Akka.Actor;
using Akka.Actor.Internal;
using Akka.Event;

namespace ActorLab.Agent;

/// <summary>The lab's provider in a process that records its messages. It gives each Ask a promise that is watched.</summary>
internal sealed class RecordingProvider(string systemName, Settings settings, EventStream eventStream)
    : LabProvider(systemName, settings, eventStream), IActorRefProvider
{
    private ProcessMessages? _messages;

    public static void Install(NodeAgent node)
    {
        node.Messages = new ProcessMessages(node);
        AkkaSettings.Redirect(ProviderSelection.Cluster.Instance, typeof(RecordingProvider));
    }

    public override void Init(ActorSystemImpl system)
    {
        if (system.Settings == NodeAgent.Current.Systems.OfNode)
        {
            _messages = ProcessMessages.Current;
            _messages.Follow(system);
        }

        base.Init(system);
    }

    FutureActorRef<T> IActorRefProvider.CreateFutureRef<T>(TaskCompletionSource<T> tcs)
    {
        var plain = CreateFutureRef(tcs);
        return _messages is null ? plain : new WatchedPromise<T>(tcs, plain.Path, plain.Provider, _messages);
    }
}

/// <summary>Akka's promise, which tells <see cref="ProcessMessages"/> of its question, its answer and its end.</summary>
internal sealed class WatchedPromise<T>(
    TaskCompletionSource<T> result, ActorPath path, IActorRefProvider provider, ProcessMessages messages)
    : FutureActorRef<T>(result, path, provider)
{
    private readonly Task _answer = result.Task;

    public override void DeliverAsk(object message, ICanTell destination)
    {
        ProcessMessages.Asking = this;
        try
        {
            base.DeliverAsk(message, destination);
        }
        finally
        {
            ProcessMessages.Asking = null;
        }

        _ = _answer.ContinueWith(_ => messages.Record(recorder => recorder.EndsPromise(Provider, Path)), TaskScheduler.Default);
    }

    protected override void TellInternal(object message, IActorRef sender)
    {
        if (message is not null)
        {
            messages.Record(recorder => recorder.Answers(this, message, _answer.IsCompleted));
        }

        ProcessMessages.Unrecorded(() => base.TellInternal(message, sender));
    }
}
