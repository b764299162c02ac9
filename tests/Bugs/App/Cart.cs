using Akka.Cluster.Sharding;
using Akka.Persistence;

namespace Bugs;

/// <summary>A sharded, persistent set of items. It takes snapshots, and passivates when it is idle.</summary>
public sealed class Cart : ReceivePersistentActor
{
    private readonly List<long> _items = [];
    private readonly int _itemsPerSnapshot;

    public Cart(string key, int itemsPerSnapshot)
    {
        PersistenceId = key;
        _itemsPerSnapshot = itemsPerSnapshot;
        Context.SetReceiveTimeout(TimeSpan.FromSeconds(2));

        Recover<SnapshotOffer>(offer => _items.AddRange(((Items)offer.Snapshot).All));
        Recover<Added>(added => _items.Add(added.Item));
        Recover<Fence>(_ => { });

        Command<Add>(add => Persist(new Added(add.Item), OnStored));
        Command<Read>(_ => Persist(new Fence(), _ => Sender.Tell(new Items([.. _items]))));
        Command<SaveSnapshotSuccess>(saved => DeleteMessages(saved.Metadata.SequenceNr));
        Command<DeleteMessagesSuccess>(_ => { });
        Command<ReceiveTimeout>(_ => Context.Parent.Tell(new Passivate(new Close())));
        Command<Close>(_ => Context.Stop(Self));
    }

    public override string PersistenceId { get; }

    public static void AddWithFrequentSnapshots(AkkaConfigurationBuilder akka) =>
        akka.WithDatabase().WithEntities<Cart>((_, key) => Props.Create(() => new Cart(key, itemsPerSnapshot: 3)));

    public static void AddOnSqlDefaults(AkkaConfigurationBuilder akka) => akka.WithSqlDefaults().WithEntities<Cart>(PropsOf);

    public static void AddRemembered(AkkaConfigurationBuilder akka) => akka
        .WithDatabase()
        .WithSettings("akka.cluster.sharding.distributed-data.durable.keys = []")
        .WithEntities<Cart>(PropsOf, new ShardOptions { RememberEntities = true, RememberEntitiesStore = RememberEntitiesStore.DData });

    private static Props PropsOf(ActorSystem system, string key) => Props.Create(() => new Cart(key, itemsPerSnapshot: 100));

    private void OnStored(Added added)
    {
        _items.Add(added.Item);
        Sender.Tell(added);
        if (_items.Count % _itemsPerSnapshot == 0)
        {
            SaveSnapshot(new Items([.. _items]));
        }
    }
}
