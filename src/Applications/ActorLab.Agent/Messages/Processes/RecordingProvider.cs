using Akka.Actor;
using Akka.Actor.Internal;
using Akka.Event;

namespace ActorLab.Agent;

/// <summary>The lab's provider in a process that records its messages. It gives each Ask a promise that is recorded.</summary>
internal sealed class RecordingProvider(string systemName, Settings settings, EventStream eventStream)
    : LabProvider(systemName, settings, eventStream)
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

    protected override WatchedPromise<T> NewPromise<T>(TaskCompletionSource<T> result, FutureActorRef<T> plain, AskWatch watch) =>
        _messages is null
            ? base.NewPromise(result, plain, watch)
            : new RecordedPromise<T>(result, plain.Path, plain.Provider, watch, _messages);
}

/// <summary>Akka's promise, which tells <see cref="ProcessMessages"/> of its question, its answer and its end.</summary>
internal sealed class RecordedPromise<T>(
    TaskCompletionSource<T> result, ActorPath path, IActorRefProvider provider, AskWatch watch, ProcessMessages messages)
    : WatchedPromise<T>(result, path, provider, watch)
{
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

        _ = Answer.ContinueWith(_ => messages.Record(recorder => recorder.EndsPromise(Provider, Path)), TaskScheduler.Default);
    }

    protected override void TellInternal(object message, IActorRef sender)
    {
        if (message is not null)
        {
            messages.Record(recorder => recorder.Answers(this, message, HasEnded));
        }

        ProcessMessages.Unrecorded(() => base.TellInternal(message!, sender));
    }
}
