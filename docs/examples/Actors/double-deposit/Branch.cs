using Akka.Actor;
using Akka.Cluster.Sharding;

namespace ActorLab.Bank;

/// <summary>Each node calls Open when it starts. Customers call the other methods.</summary>
public sealed class Branch(IActorRef accounts)
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(3);

    public static async Task<Branch> Open(ActorSystem system)
    {
        var sharding = ClusterSharding.Get(system);
        var settings = ClusterShardingSettings.Create(system);
        var region = await sharding.StartAsync(
            "accounts", id => Props.Create(() => new Account(id)), settings,
            HashCodeMessageExtractor.Create(6, message => (message as IAccountCommand)?.AccountId),
            sharding.DefaultShardAllocationStrategy(settings), new Close());
        return new Branch(region);
    }

    /// <summary>When it returns, the customer takes the deposit to be safe.</summary>
    public async Task<long> Deposit(string accountId, long amount)
    {
        var deposit = new Deposit(accountId, Guid.NewGuid(), amount);
        try
        {
            return (await accounts.Ask<Balance>(deposit, TimeSpan.FromMilliseconds(500))).Amount;
        }
        catch (AskTimeoutException)
        {
            var retry = new Deposit(accountId, Guid.NewGuid(), amount);
            return (await accounts.Ask<Balance>(retry, Patience)).Amount;
        }
    }

    public async Task<long> BalanceOf(string accountId) =>
        (await accounts.Ask<Balance>(new GetBalance(accountId), Patience)).Amount;
}
