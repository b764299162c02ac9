using Akka.Delivery;
using Akka.Persistence.Delivery;
using Akka.Util;

namespace Bugs;

/// <summary>A singleton that sends items to one <see cref="Recipient"/> by point-to-point delivery. It sends only on demand.</summary>
public sealed class Outbox : ReceiveActor, IWithTimers
{
    private const string RecipientKey = "recipient-0";

    private readonly Queue<ProducerController.MessageWithConfirmation<Add>> _waiting = new();
    private IActorRef? _demand;

    public Outbox(IActorRef recipients, bool isDurable)
    {
        var queue = isDurable ? EventSourcedProducerQueue.Create<Add>("outbox", Context) : Option<Props>.None;
        var controller = Context.Watch(Context.ActorOf(ProducerController.Create<Add>(Context, "outbox", queue), "producer"));
        controller.Tell(new ProducerController.Start<Add>(Self));

        // Either side may move to another node, so the introduction is repeated.
        Timers.StartPeriodicTimer("connect", new Recipient.Connect(RecipientKey, controller), TimeSpan.Zero, TimeSpan.FromSeconds(1));
        Receive<Recipient.Connect>(connect => recipients.Tell(connect));
        Receive<Add>(add =>
        {
            _waiting.Enqueue(new(add, Sender));
            SendNext();
        });
        Receive<ProducerController.RequestNext<Add>>(next =>
        {
            _demand = next.SendNextTo;
            SendNext();
        });
        Receive<Terminated>(_ => Context.Stop(Self));
    }

    public ITimerScheduler Timers { get; set; } = null!;

    public static void AddTo(AkkaConfigurationBuilder akka, bool isDurable) => akka
        .WithDatabase()
        .WithEntities<Recipient>((_, key) => Props.Create(() => new Recipient(key, null)))
        .WithSingleton<Outbox>("outbox", (_, registry, _) => Props.Create<Outbox>(registry.Get<Recipient>(), isDurable).WithBackoff());

    /// <summary>A restarted controller would have forgotten its producer, so both start over.</summary>
    protected override SupervisorStrategy SupervisorStrategy() => Akka.Actor.SupervisorStrategy.StoppingStrategy;

    private void SendNext()
    {
        if (_demand is not null && _waiting.TryDequeue(out var message))
        {
            _demand.Tell(message);
            _demand = null;
        }
    }
}
