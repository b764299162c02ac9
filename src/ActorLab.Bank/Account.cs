using Akka.Actor;
using Akka.Persistence;

namespace ActorLab.Bank;

/// <summary>A sharded entity. It answers a deposit only once the journal has it, so the balance survives a move to another node.</summary>
internal sealed class Account : ReceivePersistentActor
{
    private long _balance;

    public Account(string accountId)
    {
        PersistenceId = $"account-{accountId}";

        Recover<Deposited>(Apply);
        Recover<Consulted>(_ => { });

        Command<Deposit>(deposit => Persist(new Deposited(deposit.Amount), deposited =>
        {
            Apply(deposited);
            Sender.Tell(new Balance(_balance));
        }));
        Command<GetBalance>(_ => Persist(new Consulted(), _ => Sender.Tell(new Balance(_balance))));
        Command<Audit>(_ => Sender.Tell(new Balance(_balance)));
    }

    public override string PersistenceId { get; }

    private void Apply(Deposited deposited) => _balance += deposited.Amount;
}
