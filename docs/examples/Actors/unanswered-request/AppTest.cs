#:project App/App.csproj
// The description: which nodes run, what their clients ask, and what is checked.
using Accounts;
using ActorLab.Agent;

public sealed class AppTest : ClusterApp
{
    public AppTest()
    {
        Nodes<Account>(3);

        // A balance must have every acknowledged deposit, and none twice.
        Counter("account", keys: 1,
            add: (node, id, amount) => node.Service<Teller>().Deposit(id, amount),
            read: (node, id) => node.Service<Teller>().BalanceOf(id));
    }
}
