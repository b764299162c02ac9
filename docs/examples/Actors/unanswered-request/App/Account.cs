using Akka.Actor;
using Akka.Cluster.Sharding;
using Akka.Event;
using Akka.Persistence;

namespace Accounts;

/// <summary>A sharded entity. On another node, it recovers from the journal.</summary>
public sealed class Account : ReceivePersistentActor
{
    private readonly HashSet<Guid> _deposits = [];
    private long _balance;

    public Account(string accountId)
    {
        PersistenceId = accountId;

        Recover<Deposited>(Apply);
        Recover<Consulted>(_ => { });

        Command<Deposit>(Store);
        Command<GetBalance>(_ => Persist(new Consulted(), _ => Sender.Tell(new Balance(_balance))));
        Command<Close>(_ => Context.Stop(Self));
    }

    public override string PersistenceId { get; }

    private void Store(Deposit deposit)
    {
        if (_deposits.Contains(deposit.Id))
        {
            Sender.Tell(new Balance(_balance));
            return;
        }

        Persist(new Deposited(deposit.Id, deposit.Amount), deposited =>
        {
            Apply(deposited);
            Log.Info("Stored {0}, which makes {1}", deposited.Amount, _balance);
            Sender.Tell(new Balance(_balance));
            if (_deposits.Count % 3 == 0)
            {
                LeaveMemory();
            }
        });
    }

    /// <summary>The shard stops this actor, and starts another for the next message.</summary>
    private void LeaveMemory() => Context.Parent.Tell(new Passivate(PoisonPill.Instance));

    private void Apply(Deposited deposited)
    {
        _deposits.Add(deposited.Id);
        _balance += deposited.Amount;
    }
}
