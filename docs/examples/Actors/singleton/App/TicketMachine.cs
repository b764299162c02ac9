using Akka.Actor;
using Akka.Event;
using Akka.Persistence;

namespace Tickets;

/// <summary>The cluster has one of these, on its oldest node, so no number is issued twice.</summary>
public sealed class TicketMachine : ReceivePersistentActor
{
    private long _last;

    public TicketMachine()
    {
        Recover<Ticket>(ticket => _last = ticket.Number);
        Recover<Consulted>(_ => { });
        Recover<RecoveryCompleted>(_ => Log.Info("Starting after ticket {0}", _last));

        Command<TakeTickets>(take => Persist(new Ticket(_last + take.Count), ticket =>
        {
            _last = ticket.Number;
            Log.Info("Issued ticket {0}", _last);
            Sender.Tell(ticket);
        }));
        Command<GetLastTicket>(_ => Persist(new Consulted(), _ => Sender.Tell(new Ticket(_last))));
        Command<Close>(_ => Context.Stop(Self));
    }

    public override string PersistenceId => "tickets";
}

public sealed record TakeTickets(long Count);

public sealed record GetLastTicket;

public sealed record Ticket(long Number);

/// <summary>Stored before a read is answered. The journal refuses it if this actor's state is stale.</summary>
public sealed record Consulted;

/// <summary>Asks the actor to stop.</summary>
public sealed record Close;
