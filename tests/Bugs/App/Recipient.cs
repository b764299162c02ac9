using Akka.Delivery;
using Akka.Persistence;
using Akka.Util;

namespace Bugs;

/// <summary>The consumer of Akka.Delivery. It confirms an item once it has stored it, and a duplicate changes nothing.</summary>
public sealed class Recipient : ReceivePersistentActor
{
    private readonly SortedSet<long> _items = [];

    /// <param name="key">The entity's id.</param>
    /// <param name="shardingController">Without one, the recipient starts a ConsumerController of its own.</param>
    public Recipient(string key, IActorRef? shardingController)
    {
        PersistenceId = key;
        var controller = shardingController ?? Context.ActorOf(ConsumerController.Create<Add>(Context, Option<IActorRef>.None), "consumer");
        Recover<Added>(added => _items.Add(added.Item));
        Recover<RecoveryCompleted>(_ => controller.Tell(new ConsumerController.Start<Add>(Self)));

        Command<Connect>(connect => controller.Tell(new ConsumerController.RegisterToProducerController<Add>(connect.Producer)));
        Command<ConsumerController.Delivery<Add>>(delivery => Persist(new Added(delivery.Message.Item), added =>
        {
            _items.Add(added.Item);
            delivery.ConfirmTo.Tell(ConsumerController.Confirmed.Instance);
        }));
        Command<Read>(_ => Sender.Tell(new Items([.. _items])));
        Command<Close>(_ => Context.Stop(Self));
    }

    public override string PersistenceId { get; }

    /// <summary>Sends a marker through the outbox, and returns the items once the marker has arrived after them.</summary>
    public static async Task<long[]> Flush(IActorRef outbox, IActorRef recipients, string key, TimeSpan limit)
    {
        using var timeout = new CancellationTokenSource(limit);
        var marker = Random.Shared.NextInt64(long.MinValue, 0);
        await outbox.Ask(new Add(key, marker), timeout.Token);
        while (true)
        {
            var items = await recipients.Ask<Items>(new Read(key), timeout.Token);
            if (items.All.Contains(marker))
            {
                return [.. items.All.Where(item => item >= 0)];
            }

            await Task.Delay(250, timeout.Token);
        }
    }

    /// <summary>The item stays unconfirmed, so the next instance gets it again.</summary>
    protected override void OnPersistRejected(Exception cause, object @event, long sequenceNr) => Context.Stop(Self);

    public sealed record Connect(string Key, IActorRef Producer) : IHasKey;
}
