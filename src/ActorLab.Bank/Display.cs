using Akka.Actor;
using Akka.Cluster.Tools.PublishSubscribe;

namespace ActorLab.Bank;

/// <summary>Each node has one. It shows the newest ticket that it has heard of: publish-subscribe delivers at most once.</summary>
internal sealed class Display : ReceiveActor
{
    private readonly IActorRef _mediator;
    private long _shown;

    public Display(IActorRef mediator)
    {
        _mediator = mediator;

        Receive<SubscribeAck>(_ => { });
        Receive<TicketIssued>(issued => _shown = issued.Number);
        Receive<GetLastTicket>(_ => Sender.Tell(new Ticket(_shown)));
    }

    protected override void PreStart() => _mediator.Tell(new Subscribe(TicketMachine.Topic, Self));
}
