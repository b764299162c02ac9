using Akka.Actor;
using Akka.Cluster.Sharding;
using Akka.Persistence;

namespace Shop;

/// <summary>A sharded, persistent basket. It leaves memory after a few writes, so that a short test sees many passivations.</summary>
public sealed class Basket : ReceivePersistentActor
{
    private const int WritesPerLife = 5;

    private readonly Dictionary<Guid, long> _items = [];
    private readonly Mistake _mistake;
    private int _writes;

    public Basket(string id, Mistake mistake, bool fencesReads)
    {
        (PersistenceId, _mistake) = ($"basket-{id}", mistake);
        Recover<Added>(added => _items[added.Request] = added.Item);
        Command<Add>(add => Sender.Tell(new Done()), add => _items.ContainsKey(add.Request));
        Command<Add>(Store);
        Recover<Fence>(_ => { });
        Command<Get>(_ => Persist(new Fence(), _ => Answer()), _ => fencesReads);
        Command<Get>(_ => Answer());
        Command<Close>(_ => Context.Stop(Self));
    }

    public interface ICommand
    {
        string Basket { get; }
    }

    public override string PersistenceId { get; }

    private void Answer() => Sender.Tell(new Items([.. _items.Values]));

    private void Store(Add add)
    {
        if (_mistake == Mistake.ReplyBeforePersist)
        {
            Sender.Tell(new Done());
        }

        Persist(new Added(add.Request, add.Item), added =>
        {
            _items[added.Request] = added.Item;
            if (_mistake != Mistake.ReplyBeforePersist)
            {
                Sender.Tell(new Done());
            }

            if (++_writes == WritesPerLife)
            {
                Leave();
            }
        });
    }

    /// <summary>The shard holds new messages back for the next life, and Close waits its turn behind those that are already here.</summary>
    private void Leave()
    {
        if (_mistake == Mistake.StopsItself)
        {
            Context.Stop(Self);
        }
        else
        {
            Context.Parent.Tell(new Passivate(_mistake == Mistake.PoisonPill ? PoisonPill.Instance : new Close()));
        }
    }

    public sealed record Add(string Basket, Guid Request, long Item) : ICommand;

    public sealed record Get(string Basket) : ICommand;

    public sealed record Close;

    public sealed record Added(Guid Request, long Item);

    public sealed record Done;

    public sealed record Items(long[] All);
}
