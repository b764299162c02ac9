using Akka.Actor;
using Akka.Persistence;

namespace Shop;

/// <summary>The one order book of the cluster.</summary>
public sealed class Orders : ReceivePersistentActor
{
    private readonly List<long> _numbers = [];

    public Orders(bool fencesReads)
    {
        Recover<Placed>(placed => _numbers.Add(placed.Number));
        Command<Place>(place => Persist(new Placed(place.Number), placed =>
        {
            _numbers.Add(placed.Number);
            Sender.Tell(placed);
        }));
        Recover<Fence>(_ => { });
        Command<Get>(_ => Persist(new Fence(), _ => Answer()), _ => fencesReads);
        Command<Get>(_ => Answer());
    }

    public override string PersistenceId => "orders";

    private void Answer() => Sender.Tell(new Book([.. _numbers]));

    public sealed record Place(long Number);

    public sealed record Placed(long Number);

    public sealed record Get;

    public sealed record Book(long[] Numbers);
}
