using ActorLab.Agent;
using ActorLab.Bank;

namespace ActorLab.BankNode;

/// <summary>What the bank's customers ask for, and how the lab judges the answers.</summary>
public sealed class BankApp : ClusterApp
{
    public BankApp()
    {
        Nodes<BankApp>(3);

        Counter("account", (node, id, amount) => At(node).Deposit(id, amount), (node, id) => At(node).BalanceOf(id), keys: 30);
        Counter("tickets", (node, _, count) => At(node).TakeTickets(count), (node, _) => At(node).LastTicket(), keys: 1);

        // These promise less: a visit is only in memory, and a display may miss a ticket.
        Operation("visit", (node, _) => At(node).Visit());
        Operation("display", (node, _) => At(node).DisplayedTicket());
    }

    public override async Task<object?> RunForConsole(AppNode node, OperationOrder order) =>
        await At(node).WithPatience(order.Limit).Serve(order.F, order.Key, order.Value).ConfigureAwait(false);

    private static Branch At(AppNode node) => node.Service<Task<Branch>>() is { IsCompletedSuccessfully: true } opening
        ? opening.Result
        : throw new OperationRefusedException($"The branch on {node.Name} is not open yet.");
}
