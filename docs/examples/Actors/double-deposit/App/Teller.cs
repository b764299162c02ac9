using Akka.Actor;
using Akka.Hosting;

namespace Accounts;

/// <summary>Takes the customers' requests on one node, as a web endpoint would.</summary>
public sealed class Teller(IRequiredActor<Account> accounts)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(3);

    /// <summary>When it returns, the customer takes the deposit to be safe.</summary>
    public async Task Deposit(string accountId, long amount)
    {
        var region = await accounts.GetAsync();
        var deposit = new Deposit(accountId, Guid.NewGuid(), amount);
        try
        {
            await region.Ask<Balance>(deposit, TimeSpan.FromMilliseconds(500));
        }
        catch (AskTimeoutException)
        {
            var retry = new Deposit(accountId, Guid.NewGuid(), amount);
            await region.Ask<Balance>(retry, Timeout);
        }
    }

    public async Task<long> BalanceOf(string accountId)
    {
        var region = await accounts.GetAsync();
        return (await region.Ask<Balance>(new GetBalance(accountId), Timeout)).Amount;
    }
}
