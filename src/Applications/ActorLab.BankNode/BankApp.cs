using ActorLab.Agent;
using ActorLab.Bank;

namespace ActorLab.BankNode;

/// <summary>What the bank's customers ask for, and how the lab judges the answers.</summary>
internal sealed class BankApp : ClusterApp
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

    internal override async Task<object?> RunForConsole(AppNode node, OperationOrder order) =>
        await Serve(At(node).WithPatience(order.Limit), order).ConfigureAwait(false);

    private static Task<long> Serve(Branch branch, OperationOrder order) => order.F switch
    {
        "deposit" => branch.Deposit(order.Key, order.Value),
        "balance" => branch.BalanceOf(order.Key),
        "ticket" => branch.TakeTickets(order.Value),
        "last-ticket" => branch.LastTicket(),
        "visit" => branch.Visit(),
        "visits" => branch.KnownVisits(),
        "display" => branch.DisplayedTicket(),
        "stall" => branch.Stall(order.Value),
        _ => throw new ArgumentException($"The bank takes no request called {order.F}."),
    };

    private static Branch At(AppNode node) => node.Service<Task<Branch>>() is { IsCompletedSuccessfully: true } opening
        ? opening.Result
        : throw new OperationRefusedException($"The branch on {node.Name} is not open yet.");
}
