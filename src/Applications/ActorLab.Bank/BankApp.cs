using ActorLab.Agent;
using Akka.Actor;
using Akka.DistributedData;

namespace ActorLab.Bank;

/// <summary>The description: which nodes run, what their clients ask, what is checked, and what can be typed in the console.</summary>
public sealed class BankApp : ClusterApp
{
    private const string Name = "its name; the first request opens it";

    public BankApp()
    {
        Nodes<Teller>(3);

        // A counter must have every acknowledged amount, and none twice.
        Counter("account", (node, id, amount) => At(node).Deposit(id, amount), (node, id) => At(node).BalanceOf(id), keys: 30);
        Counter("tickets", (node, _, count) => At(node).TakeTickets(count), (node, _) => At(node).LastTicket(), keys: 1);

        // These promise less: a visit is only in memory, and a display may miss a ticket.
        Operation("visit", (node, _) => At(node).Visit());
        Operation("display", (node, _) => At(node).DisplayedTicket());

        ConsoleCommand("bank deposit ann 10", "Adds to an account, which is a sharded, persistent entity.",
                (node, id, amount) => Ask(node, teller => teller.Deposit(id, amount)))
            .WithKey("account", Name).WithNumber("amount", "how much").AddsTo("account").Answers("the new balance is");
        ConsoleCommand("bank balance ann", "Reads an account.", (node, id, _) => Ask(node, teller => teller.BalanceOf(id)))
            .WithKey("account", Name).Reads("account").Answers("the balance is");
        ConsoleCommand("bank ticket", "Takes the next number from the ticket machine, which is a singleton.",
                (node, _, count) => Ask(node, teller => teller.TakeTickets(count)))
            .AddsTo("tickets").Answers("you have ticket");
        ConsoleCommand("bank display", "Reads a node's display, which subscribes to the tickets.",
                (node, _, _) => Ask(node, teller => teller.DisplayedTicket()))
            .Answers("the display shows");
        ConsoleCommand("bank stall 10s", "Keeps a node's display busy, so that its mailbox fills.",
                (node, _, millis) => Stall(node, millis))
            .KeepsBusy().Answers("the display is busy, and shows");
        ConsoleCommand("bank visit", "Counts a visit in a node's replica of a counter.",
                (node, _, _) => Ask(node, teller => teller.Visit()))
            .Answers("that makes");
        ConsoleCommand("bank visits", "Reads that replica.", (node, _, _) => KnownVisits(node))
            .Answers("the count is");
    }

    private static Teller At(AppNode node) => node.Service<Teller>();

    /// <summary>A command waits as long as its <c>--timeout</c> says.</summary>
    private static Task<long> Ask(AppNode node, Func<Teller, Task<long>> request) =>
        RequestTimeout.Within(node.Limit, () => request(At(node)));

    private static async Task<long> Stall(AppNode node, long millis)
    {
        var stall = new Display.Stall(TimeSpan.FromMilliseconds(millis));
        return (await node.Actor<Display>().Ask<Ticket>(stall, node.Limit).ConfigureAwait(false)).Number;
    }

    private static async Task<long> KnownVisits(AppNode node)
    {
        var visits = new GCounterKey("visits");
        var replicator = DistributedData.Get(node.System).Replicator;
        var answer = await replicator.Ask<IGetResponse>(Dsl.Get(visits, ReadLocal.Instance), node.Limit).ConfigureAwait(false);
        return answer is GetSuccess found ? (long)found.Get(visits).Value : 0;
    }
}
