using Akka.Actor;

namespace ActorLab.Agent;

/// <summary>Akka's promise, which lets an <see cref="AskWatch"/> see how it ends.</summary>
internal class WatchedPromise<T>(TaskCompletionSource<T> result, ActorPath path, IActorRefProvider provider, AskWatch watch)
    : FutureActorRef<T>(result, path, provider), IWatchedAsk
{
    private object? _message;
    private volatile bool _isAnswered;

    public bool HasEnded => Answer.IsCompleted;

    public bool IsAnswered => _isAnswered;

    public string? Question => UserMessages.Within(_message)?.GetType() is { } type && type.Assembly != typeof(AskWatch).Assembly
        ? type.Name
        : null;

    protected Task Answer { get; } = result.Task;

    public override void DeliverAsk(object message, ICanTell destination)
    {
        _message = message;
        watch.Add(this, Reported.Now);
        base.DeliverAsk(message, destination);
    }

    protected override void TellInternal(object message, IActorRef sender)
    {
        if (!HasEnded)
        {
            _isAnswered = true;
        }

        base.TellInternal(message, sender);
    }
}
