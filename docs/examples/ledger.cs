#:project Ledger/New/New.csproj
// lab simulate --app docs/examples/ledger.cs#Storms
using ActorLab.Agent;
using Akka.Actor;
using Ledger;

public sealed class Storms : ClusterApp
{
    public Storms()
    {
        Nodes<Account>(3);
        SetUp(node => node.Pay("reserve", 100));
        Linearizable(
            "account", initial: 0L,
            draw: dice => dice.NextInt64(-10, 10),
            run: (node, key, amount) => node.Pay(key, amount),
            model: (balance, amount) => balance + amount >= 0 ? (balance + amount, balance + amount) : (balance, balance));
        Counter("savings", add: (node, key, amount) => node.Pay(key, amount), read: (node, key) => node.Pay(key, 0), keys: 3);
        Finally("The reserve is whole", async (node, _) => await node.Pay("reserve", 0) is not 100 and var left ? $"It is {left}." : null);
        Always("no account is overdrawn");
        Sometimes("a payment is refused");
        DuringDeployments(maxAway: TimeSpan.FromSeconds(30));
    }
}

public sealed class FailOver : ClusterApp
{
    public FailOver()
    {
        Nodes<Account>(3);
        Scenario()
            .Expect("n1", "it serves", async node => await node.Pay("ann", 0) == 0, within: TimeSpan.FromSeconds(10))
            .Ask("n1", node => node.Pay("ann", 5))
            .Cut("n1")
            .Wait(TimeSpan.FromSeconds(15))
            .Expect("n2", "the payment is there", async node => await node.Pay("ann", 0) == 5, within: TimeSpan.FromSeconds(20));
    }
}

internal static class Calls
{
    public static async Task<long> Pay(this AppNode node, string account, long amount) =>
        (await node.Actor<Account>().Ask<Balance>(new Change(account, amount), node.Limit)).Amount;
}
