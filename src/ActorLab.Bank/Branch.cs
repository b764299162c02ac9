using Akka.Actor;
using Akka.Cluster.Sharding;
using Akka.Cluster.Tools.PublishSubscribe;
using Akka.Cluster.Tools.Singleton;
using Akka.DistributedData;
using Akka.Pattern;

namespace ActorLab.Bank;

/// <summary>One node of the bank: it starts the actors, and takes the customers' requests.</summary>
internal sealed class Branch(ActorSystem system, IActorRef accounts, IActorRef tickets, IActorRef display)
{
    private const int Shards = 12;

    private static readonly GCounterKey Visits = new("visits");

    private readonly IActorRef _replicator = DistributedData.Get(system).Replicator;

    private TimeSpan Patience { get; init; } = TimeSpan.FromSeconds(3);

    public static async Task<Branch> Open(ActorSystem system)
    {
        var mediator = DistributedPubSub.Get(system).Mediator;
        var display = system.ActorOf(Props.Create<Display>(mediator), "display");
        var tickets = StartTickets(system, mediator);
        var accounts = await StartAccounts(system).ConfigureAwait(false);
        if (Auditor.CountIn(system.Settings.Config) is > 0 and var audited)
        {
            system.ActorOf(Props.Create<Auditor>(accounts, audited), "auditor");
        }

        return new Branch(system, accounts, tickets, display);
    }

    public Branch WithPatience(TimeSpan patience) => new(system, accounts, tickets, display) { Patience = patience };

    /// <summary>Takes a request by its name, as a console or a generated load has it.</summary>
    public Task<long> Serve(string request, string accountId, long amount) => request switch
    {
        "deposit" => Deposit(accountId, amount),
        "balance" => BalanceOf(accountId),
        "ticket" => TakeTickets(amount),
        "last-ticket" => LastTicket(),
        "visit" => Visit(),
        "visits" => KnownVisits(),
        "display" => DisplayedTicket(),
        "stall" => AskForTicket(display, new Display.Stall(TimeSpan.FromMilliseconds(amount))),
        _ => throw new ArgumentException($"The bank takes no request called {request}."),
    };

    /// <summary>Returns the new balance.</summary>
    public async Task<long> Deposit(string accountId, long amount) =>
        (await accounts.Ask<Balance>(new Deposit(accountId, amount), Patience).ConfigureAwait(false)).Amount;

    public async Task<long> BalanceOf(string accountId) =>
        (await accounts.Ask<Balance>(new GetBalance(accountId), Patience).ConfigureAwait(false)).Amount;

    /// <summary>Takes all or none, and returns the number of the last.</summary>
    public Task<long> TakeTickets(long count) => AskForTicket(tickets, new TakeTickets(count));

    public Task<long> LastTicket() => AskForTicket(tickets, new GetLastTicket());

    /// <summary>What this node's display shows.</summary>
    public Task<long> DisplayedTicket() => AskForTicket(display, new GetLastTicket());

    /// <summary>Adds to this node's replica of the counter, so it also works during a partition. Gossip tells the others.</summary>
    public async Task<long> Visit()
    {
        var self = Akka.Cluster.Cluster.Get(system).SelfUniqueAddress;
        var update = Dsl.Update(Visits, GCounter.Empty, WriteLocal.Instance, visits => visits.Increment(self));
        await _replicator.Ask<UpdateSuccess>(update, Patience).ConfigureAwait(false);
        return await KnownVisits().ConfigureAwait(false);
    }

    /// <summary>The visits that this node knows of.</summary>
    public async Task<long> KnownVisits()
    {
        var answer = await _replicator.Ask<IGetResponse>(Dsl.Get(Visits, ReadLocal.Instance), Patience).ConfigureAwait(false);
        return answer is GetSuccess found ? (long)found.Get(Visits).Value : 0;
    }

    private async Task<long> AskForTicket(IActorRef actor, object question) =>
        (await actor.Ask<Ticket>(question, Patience).ConfigureAwait(false)).Number;

    /// <summary>A node that lacks the role in the settings of sharding gets a proxy instead of a region.</summary>
    private static Task<IActorRef> StartAccounts(ActorSystem system) => ClusterSharding.Get(system).StartAsync(
        "accounts", accountId => Props.Create<Account>(accountId), ClusterShardingSettings.Create(system),
        HashCodeMessageExtractor.Create(Shards, message => (message as IAccountCommand)?.AccountId));

    private static IActorRef StartTickets(ActorSystem system, IActorRef mediator)
    {
        var settings = ClusterSingletonManagerSettings.Create(system);
        if (settings.Role is null || Akka.Cluster.Cluster.Get(system).SelfRoles.Contains(settings.Role))
        {
            // A persistent actor stops when a write fails, and the singleton manager would not start it again.
            var machine = Props.Create<TicketMachine>(mediator);
            var supervised = Backoff.OnStop(machine, "machine", TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(10), 0.2, maxNrOfRetries: -1)
                .WithFinalStopMessage(message => message is TicketMachine.Close);
            var manager = ClusterSingletonManager.Props(BackoffSupervisor.Props(supervised), new TicketMachine.Close(), settings);
            system.ActorOf(manager, "tickets");
        }

        return system.ActorOf(ClusterSingletonProxy.Props("/user/tickets", ClusterSingletonProxySettings.Create(system)), "ticketsProxy");
    }
}
