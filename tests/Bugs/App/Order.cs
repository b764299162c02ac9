using Akka.Persistence;

namespace Bugs;

/// <summary>Stores two events for each item, and answers when both are stored.</summary>
public sealed class Order : ReceivePersistentActor
{
    private readonly List<long> _items = [];

    public Order(string key)
    {
        PersistenceId = key;
        RecoverAny(Apply);

        Command<Add>(add =>
        {
            var customer = Sender;
            PersistAll<object>([new Added(add.Item), new Reserved(add.Item)], Apply, () => customer.Tell(new Added(add.Item)));
        });
        Command<Read>(_ => Persist(new Fence(), _ => Sender.Tell(new Items([.. _items]))));
        Command<Close>(_ => Context.Stop(Self));
    }

    public override string PersistenceId { get; }

    public static void AddTo(AkkaConfigurationBuilder akka) =>
        akka.WithDatabase().WithEntities<Order>((_, key) => Props.Create<Order>(key));

    private void Apply(object stored)
    {
        if (stored is Added added)
        {
            _items.Add(added.Item);
        }
    }

    public sealed record Reserved(long Item);
}
