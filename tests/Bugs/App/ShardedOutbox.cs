using Akka.Cluster.Sharding.Delivery;
using Akka.Persistence.Delivery;
using Akka.Util;

namespace Bugs;

/// <summary>A singleton that sends items to <see cref="Recipient"/> entities by sharded delivery. It sends only on demand.</summary>
public sealed class ShardedOutbox : ReceiveActor
{
    private readonly Queue<ShardingProducerController.MessageWithConfirmation<Add>> _waiting = new();
    private ShardingProducerController.RequestNext<Add>? _demand;

    public ShardedOutbox(IActorRef recipients, bool isDurable)
    {
        var queue = isDurable ? EventSourcedProducerQueue.Create<Add>("outbox", Context) : Option<Props>.None;
        var settings = ShardingProducerController.Settings.Create(Context.System);
        var controller = Context.ActorOf(ShardingProducerController.Create<Add>("outbox", recipients, queue, settings), "producer");
        Context.Watch(controller);
        controller.Tell(new ShardingProducerController.Start<Add>(Self));

        Receive<Add>(add =>
        {
            _waiting.Enqueue(new(add.Key, add, Sender));
            SendNext();
        });
        Receive<ShardingProducerController.RequestNext<Add>>(next =>
        {
            _demand = next;
            SendNext();
        });
        Receive<Terminated>(_ => Context.Stop(Self));
    }

    public static void AddTo(AkkaConfigurationBuilder akka, bool isDurable) => akka
        .WithDatabase()
        .WithSettings("""
            akka.reliable-delivery.sharding.consumer-controller.allow-bypass = on
            akka.reliable-delivery.sharding.producer-controller.cleanup-unused-after = 2s
            """)
        .WithEntities<Recipient>(RecipientProps, new ShardOptions { HandOffStopMessage = PoisonPill.Instance })
        .WithSingleton<Outbox>("outbox", (_, registry, _) =>
            Props.Create<ShardedOutbox>(registry.Get<Recipient>(), isDurable).WithBackoff());

    /// <summary>A restarted controller would have forgotten its producer, so both start over.</summary>
    protected override SupervisorStrategy SupervisorStrategy() => Akka.Actor.SupervisorStrategy.StoppingStrategy;

    private static Props RecipientProps(ActorSystem system, string key) => ShardingConsumerController.Create<Add>(
        controller => Props.Create<Recipient>(key, controller), ShardingConsumerController.Settings.Create(system));

    private void SendNext()
    {
        if (_demand is not null && _waiting.TryDequeue(out var message))
        {
            _demand.AskNextTo(message);
            _demand = null;
        }
    }
}
