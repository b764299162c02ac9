using Akka.Actor;
using Akka.DistributedData;
using Akka.Hosting;

namespace ActorLab.Bank;

/// <summary>Takes the customers' requests on one node, as a web endpoint would.</summary>
public sealed class Teller(ActorSystem system, IReadOnlyActorRegistry registry)
{
    private static readonly GCounterKey Visits = new("visits");

    private readonly IActorRef _replicator = DistributedData.Get(system).Replicator;

    private static TimeSpan Timeout => RequestTimeout.Current;

    /// <summary>Returns the new balance.</summary>
    public Task<long> Deposit(string accountId, long amount) => AskForBalance(new Deposit(accountId, amount));

    public Task<long> BalanceOf(string accountId) => AskForBalance(new GetBalance(accountId));

    /// <summary>Takes all or none, and returns the number of the last.</summary>
    public Task<long> TakeTickets(long count) => AskForTicket<TicketMachine>(new TakeTickets(count));

    public Task<long> LastTicket() => AskForTicket<TicketMachine>(new GetLastTicket());

    /// <summary>What this node's display shows.</summary>
    public Task<long> DisplayedTicket() => AskForTicket<Display>(new GetLastTicket());

    /// <summary>Adds to this node's replica of the counter, so it also works during a partition. Gossip tells the others.</summary>
    public async Task<long> Visit()
    {
        var self = Akka.Cluster.Cluster.Get(system).SelfUniqueAddress;
        var update = Dsl.Update(Visits, GCounter.Empty, WriteLocal.Instance, visits => visits.Increment(self));
        await _replicator.Ask<UpdateSuccess>(update, Timeout).ConfigureAwait(false);
        var found = await _replicator.Ask<GetSuccess>(Dsl.Get(Visits, ReadLocal.Instance), Timeout).ConfigureAwait(false);
        return (long)found.Get(Visits).Value;
    }

    private async Task<long> AskForBalance(IAccountCommand command) =>
        (await registry.Get<Account>().Ask<Balance>(command, Timeout).ConfigureAwait(false)).Amount;

    private async Task<long> AskForTicket<TActor>(object request) =>
        (await registry.Get<TActor>().Ask<Ticket>(request, Timeout).ConfigureAwait(false)).Number;
}
