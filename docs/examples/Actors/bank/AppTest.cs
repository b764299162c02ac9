#:project App/App.csproj
// The description: which nodes run, what their clients ask, and what is checked.
using ActorLab.Agent;
using ActorLab.Bank;

public sealed class AppTest : ClusterApp
{
    public AppTest()
    {
        Nodes<Teller>(3);

        // A counter must have every acknowledged amount, and none twice.
        Counter("account", (node, id, amount) => At(node).Deposit(id, amount), (node, id) => At(node).BalanceOf(id), keys: 30);
        Counter("tickets", (node, _, count) => At(node).TakeTickets(count), (node, _) => At(node).LastTicket(), keys: 1);

        // These promise less: a visit is only in memory, and a display may miss a ticket.
        Operation("visit", (node, _) => At(node).Visit());
        Operation("display", (node, _) => At(node).DisplayedTicket());
    }

    private static Teller At(AppNode node) => node.Service<Teller>();
}
