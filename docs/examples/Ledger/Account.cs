using Akka.Actor;
using Akka.Persistence;

namespace Ledger;

/// <summary>Pays in or out. The reply is the balance, which stays as it is if it would fall below 0.</summary>
public sealed record Change(string Account, long Amount);

public sealed record Balance(long Amount);

public sealed record Changed(long Amount);

public sealed record Close;

#if AUDITS
/// <summary>Only the new build knows this event. Once it stores one, the old build cannot come back.</summary>
public sealed record Audited(long Balance);
#endif

public sealed class Account : ReceivePersistentActor
{
    private const int EventsPerSnapshot = 5;

    private long _balance;

    public Account(string id)
    {
        PersistenceId = id;
        Recover<SnapshotOffer>(offer => _balance = ((Balance)offer.Snapshot).Amount);
        Recover<Changed>(changed => _balance += changed.Amount);
        Command<Change>(Store);
        Command<Close>(_ => Context.Stop(Self));
    }

    public override string PersistenceId { get; }

    private void Store(Change change)
    {
        var isCovered = _balance + change.Amount >= 0;
        Context.System.EventStream.Publish(("sometimes", "a payment is refused", !isCovered));
#if AUDITS
        if (Environment.GetEnvironmentVariable("AUDIT") == "true")
        {
            Persist(new Audited(_balance), _ => { });
        }
#endif
        Persist(new Changed(isCovered ? change.Amount : 0), changed =>
        {
            _balance += changed.Amount;
            Context.System.EventStream.Publish(("always", "no account is overdrawn", _balance >= 0));
            Sender.Tell(new Balance(_balance));
            if (LastSequenceNr % EventsPerSnapshot == 0)
            {
                SaveSnapshot(new Balance(_balance));
            }
        });
    }
}
