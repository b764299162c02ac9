using Akka.Actor;
using Akka.Cluster.Tools.Singleton;
using Akka.Pattern;

namespace ActorLab.Bank;

/// <summary>Each node calls Open when it starts. Customers call the other methods.</summary>
public sealed class Branch(IActorRef tickets)
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(3);

    public static Task<Branch> Open(ActorSystem system)
    {
        // A persistent actor stops when a write fails, and the manager would not start it again.
        var machine = BackoffSupervisor.Props(Backoff.OnStop(
            Props.Create(() => new TicketMachine()), "machine",
            TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(4), randomFactor: 0.2, maxNrOfRetries: -1)
            .WithFinalStopMessage(message => message is Close));
        var settings = ClusterSingletonManagerSettings.Create(system);
        system.ActorOf(ClusterSingletonManager.Props(machine, new Close(), settings), "tickets");

        var proxy = ClusterSingletonProxy.Props("/user/tickets", ClusterSingletonProxySettings.Create(system));
        return Task.FromResult(new Branch(system.ActorOf(proxy, "ticketsProxy")));
    }

    public async Task<long> TakeTickets(long count) =>
        (await tickets.Ask<Ticket>(new TakeTickets(count), Patience)).Number;

    public async Task<long> LastTicket() =>
        (await tickets.Ask<Ticket>(new GetLastTicket(), Patience)).Number;
}
