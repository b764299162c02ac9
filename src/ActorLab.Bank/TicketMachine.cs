using Akka.Actor;
using Akka.Cluster.Tools.PublishSubscribe;
using Akka.Persistence;

namespace ActorLab.Bank;

/// <summary>A cluster singleton, so that no number is issued twice. It publishes each ticket to the displays of all nodes.</summary>
internal sealed class TicketMachine : ReceivePersistentActor
{
    public const string Topic = "tickets";

    private long _last;

    public TicketMachine(IActorRef mediator)
    {
        Recover<TicketIssued>(issued => _last = issued.Number);

        Command<TakeTickets>(take => Persist(new TicketIssued(_last + take.Count), issued =>
        {
            _last = issued.Number;
            Sender.Tell(new Ticket(_last));
            mediator.Tell(new Publish(Topic, issued));
        }));
        Command<GetLastTicket>(_ => Sender.Tell(new Ticket(_last)));

        // A PoisonPill would overtake the commands that are stashed during a write.
        Command<Close>(_ => Context.Stop(Self));
    }

    public override string PersistenceId => "tickets";

    /// <summary>The singleton manager sends this before it hands over to another node.</summary>
    internal sealed record Close;
}
