// A shop sends orders through Akka.Delivery. Each line of input makes an order.
#:package Akka.Cluster
#:property PublishAot=false
using Akka.Actor;
using Akka.Delivery;
using Akka.Util;

using var near = StartNode(4001);
using var far = StartNode(4002);
var shop = near.ActorOf<Shop>("shop");
var sender = near.ActorOf(ProducerController.Create<Order>(near, "orders", Option<Props>.None), "sender");
var receiver = far.ActorOf(ConsumerController.Create<Order>(far, Option<IActorRef>.None), "receiver");
receiver.Tell(new ConsumerController.Start<Order>(far.ActorOf<Warehouse>("warehouse")));
sender.Tell(new ProducerController.Start<Order>(shop));
sender.Tell(new ProducerController.RegisterConsumer<Order>(await Find(near, "receiver")));
while (Console.ReadLine() is not null)
{
    shop.Tell(new Click());
}

// In a cluster, Akka registers this serializer by itself.
static ActorSystem StartNode(int port) => ActorSystem.Create("demo", $$"""
    akka.actor.provider = remote
    akka.remote.dot-netty.tcp { hostname = localhost, port = {{port}} }
    akka.reliable-delivery.consumer-controller.resend-interval-min = 10s
    akka.actor {
      serializers.delivery = "Akka.Cluster.Serialization.ReliableDeliverySerializer, Akka.Cluster"
      serialization-bindings { "Akka.Delivery.Internal.IDeliverySerializable, Akka" = delivery }
      serialization-identifiers { "Akka.Cluster.Serialization.ReliableDeliverySerializer, Akka.Cluster" = 36 }
    }
    """);

static Task<IActorRef> Find(ActorSystem from, string name) =>
    from.ActorSelection($"akka.tcp://demo@localhost:4002/user/{name}").ResolveOne(TimeSpan.FromSeconds(5));

record Click;
record Order(int Number);

class Shop : ReceiveActor
{
    private int _sent;
    private IActorRef? _next;

    public Shop()
    {
        // Each RequestNext is the credit for one order.
        Receive<ProducerController.RequestNext<Order>>(credit => _next = credit.SendNextTo);
        Receive<Click>(_ =>
        {
            _next?.Tell(new Order(++_sent));
            _next = null;
        });
    }
}

class Warehouse : ReceiveActor
{
    private readonly List<int> _orders = [];

    public Warehouse() => Receive<ConsumerController.Delivery<Order>>(delivery =>
    {
        _orders.Add(delivery.Message.Number);
        delivery.ConfirmTo.Tell(ConsumerController.Confirmed.Instance);
    });
}
