#:project App/App.csproj
// The description: which nodes run, what their clients ask, and what is checked.
using ActorLab.Agent;
using Akka.Actor;
using Tickets;

public sealed class AppTest : ClusterApp
{
    public AppTest()
    {
        Nodes<TicketMachine>(3);

        // The last number must count every ticket that was issued, and none twice.
        Counter("tickets", keys: 1,
            add: (node, _, count) => Ask(node, new TakeTickets(count)),
            read: (node, _) => Ask(node, new GetLastTicket()));
    }

    private static async Task<long> Ask(AppNode node, object request) =>
        (await node.Actor<TicketMachine>().Ask<Ticket>(request, node.Limit)).Number;
}
