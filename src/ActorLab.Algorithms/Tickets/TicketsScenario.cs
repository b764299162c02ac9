using ActorLab.Core;
using ActorLab.Core.Entities;

namespace ActorLab.Algorithms.Tickets;

/// <summary>A client and a region on each node, and the journal on the first.</summary>
public static class TicketsScenario
{
    public const string Name = "tickets";

    private static readonly Seq<string> Keys = ["a", "b", "c"];

    public static readonly ScenarioFamily Family = new(
        Name, "Ticket dispensers as entities: created by key, moved between nodes, fenced by epochs.",
        [
            new ScenarioParameter("nodes", "nodes, each with a client and a region", 2, 1, 9),
            new ScenarioParameter("takes", "tickets that users take, each on the next node", 2, 0, 100),
            new ScenarioParameter("reads", "looks at the last ticket, on the nodes after those", 0, 0, 100),
            new ScenarioParameter("moves", "moves that users ask for; if any, simulated users keep asking for more", 0, 0, 100),
            new ScenarioParameter("epochs", "the checker stops beyond this epoch", 2, 1, 100),
        ],
        With)
    {
        Paper = "Helland, Life beyond Distributed Transactions, 2007 (entities); Burrows, The Chubby Lock Service, 2006, section 2.4 (sequencers)",
        Load = LoadOf,
        Promises = _ => [TicketsProperties.Progress],
    };

    public static Scenario OnNodes(Set<NodeId> nodes) => new Scenario
    {
        Name = Name,
        Illustration = new() { Facts = FactsOf, Card = CardOf },
        Placements = [.. nodes.Select(node => new Placement(new Address(node, TicketClient.RoleName), RoleBinding.Of(new TicketClient())))],
        Operations = TicketsOnCluster.Operations,
        Observers = [TicketsProperties.Observer],
        Properties = TicketsProperties.All,
        Highlights = turn => turn is { Before: JournalState<DispenserDisk> before, After: JournalState<DispenserDisk> { Disk: var disk } }
            && disk.Rows.Find(disk.LastKey)?.Owner is { } owner && owner != before.Disk.Rows.Find(disk.LastKey)?.Owner
                ? Highlight.Election($"gives {disk.LastKey} to {owner}")
                : null,
    }.WithEntities(Dispenser.Kind, new Dispenser(), nodes[0]);

    private static Scenario With(ScenarioArguments given)
    {
        var (nodes, takes, epochs) = (NodeId.Range(given["nodes"]), given["takes"], given["epochs"]);
        return OnNodes(nodes) with
        {
            Workload =
            [
                .. Enumerable.Range(0, takes + given["reads"]).Select(i => Planned(i, TicketClient.RoleName, new TicketCommand(Keys[0], i < takes))),
                .. Enumerable.Range(0, given["moves"]).Select(i => Planned(i, Dispenser.Kind.RegionRole, new MoveHere(Keys[0]))),
            ],
            Properties = nodes.Count > 1 && takes > 1 && epochs > 1 ? TicketsProperties.All.AddRange(TicketsProperties.Witnesses) : TicketsProperties.All,
            Network = new Network(OneCopy: true),
            ValidEnd = ValidEnds.Fulfilling([TicketsProperties.Progress]),

            // To a dispenser, a repeated request is just one more take.
            Constraint = world => world.Entities<DispenserDisk>(Dispenser.Kind).Values.All(row => row.Owner.Epoch <= epochs)
                && world.All<TicketClientState>().All(client => client.State.Open.Values.All(request => request.Waited == TimeSpan.Zero)),
        };

        PlannedOperation Planned(int i, string role, object command) => new(new Address(nodes[i % nodes.Count], role), new Invoke(i + 1, command));
    }

    /// <summary>Users who take tickets, look at them and, if the workload has moves, move dispensers all the time.</summary>
    private static ClientLoad LoadOf(Scenario scenario) => new(
        [
            .. scenario.Placements.Select(placed => placed.Address)
                .Where(address => address.Role == TicketClient.RoleName || scenario.Workload.Any(planned => planned.Target.Role == address.Role)),
        ],
        (dice, target, number) =>
        {
            var key = Keys[dice.Next(Keys.Count)];
            return new Invoke(number, target.Role == TicketClient.RoleName ? new TicketCommand(key, dice.Next(3) > 0) : new MoveHere(key));
        })
    {
        FirstNumber = scenario.Workload.Count + 1,
        Think = Wait.Millis(1, 100),
    };

    private static Core.Figures.ActorCard? CardOf(object state) => state is RegionState<DispenserState, DispenserDisk, TicketMessage> region
        ? new(("hosts", Cards.List(region.Slots.Values.Where(slot => slot.Resident is not null).Select(slot => slot.Key))))
        : null;

    private static IEnumerable<string?> FactsOf(object state) => state switch
    {
        JournalState<DispenserDisk> { Disk: var disk } when disk.Rows.Find(disk.LastKey)?.Disk is { } dispenser =>
            [$"has stored ticket {dispenser.Last} of {disk.LastKey}"],
        _ => [],
    };
}
