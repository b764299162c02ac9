using ActorLab.Core;

namespace ActorLab.Algorithms.Broadcast;

/// <summary>Processes on one rung, judged by the properties of that rung or of another.</summary>
internal static class BroadcastScenario
{
    public const string Name = "broadcasts";

    public static readonly ScenarioParameter RungUsed = new("rung", "1 best effort, 2 reliable, 3 FIFO, 4 causal, 5 total order", 4, 1, 5);

    public static readonly ScenarioParameter RungClaimed =
        new("claim", "the rung whose properties are checked; 0 for the one that is used", 0, 0, 5);

    public static readonly ScenarioFamily Family = new(
        Name, "The ladder of broadcasts: best effort, reliable, FIFO, causal and total order, each built on the one below.",
        [
            RungUsed,
            RungClaimed,
            new ScenarioParameter("nodes", "processes, one on each node", 3, 2, 9),
            new ScenarioParameter("messages", "messages in an exploration, from n1 and n2 in turn", 3, 1, 26),
        ],
        given => With(given, nodes => ProcessOf((Rung)given[RungUsed.Name], nodes)))
    {
        Paper = "Hadzilacos and Toueg, A Modular Approach to Fault-Tolerant Broadcasts and Related Problems, 1994",
        Load = LoadOf,
        Promises = given => [BroadcastProperties.ValidityOf((Rung)given[RungUsed.Name])],
    };

    public static BestEffortBroadcast ProcessOf(Rung rung, Set<NodeId> nodes) => rung switch
    {
        Rung.BestEffort => new BestEffortBroadcast(nodes),
        Rung.Reliable => new ReliableBroadcast(nodes),
        Rung.Fifo => new FifoBroadcast(nodes),
        Rung.Causal => new CausalBroadcast(nodes),
        _ => new TotalOrderBroadcast(nodes),
    };

    public static Scenario Of(Set<NodeId> nodes, BestEffortBroadcast process, ScenarioArguments given)
    {
        var rung = (Rung)given[RungUsed.Name];
        var claim = given[RungClaimed.Name] == 0 ? rung : (Rung)given[RungClaimed.Name];
        return new Scenario
        {
            Name = Name,
            Illustration = BroadcastFigures.For(rung),
            Placements = [.. nodes.Select(node => new Placement(BestEffortBroadcast.At(node), RoleBinding.Of(process)))],
            Operations = [BroadcastOnCluster.Operation],
            Observers = [Deliveries.Observer],
            Properties = [.. BroadcastProperties.UpTo(claim), BroadcastProperties.SomeLag, BroadcastProperties.AllDeliver],
        };
    }

    public static Scenario With(ScenarioArguments given, Func<Set<NodeId>, BestEffortBroadcast> process)
    {
        var nodes = NodeId.Range(given["nodes"]);
        return Of(nodes, process(nodes), given) with
        {
            Workload =
            [
                .. Enumerable.Range(0, given["messages"]).Select(i =>
                    new PlannedOperation(BestEffortBroadcast.At(nodes[i % 2]), new Invoke(i + 1, new Send($"{(char)('a' + i)}")))),
            ],
            Network = new Network(NoOpDeliversVanish: true),
            Faults = new FaultBudget(Crashes: 1),
            ValidEnd = BroadcastProperties.HasAllArrived,

            // To its receiver, a packet that was resent is only one that came late.
            Constraint = world => world.All<BroadcastState>().All(one => one.State.Resends == 0),
        };
    }

    private static ClientLoad LoadOf(Scenario scenario) => new(
        [.. scenario.Placements.Select(placed => placed.Address)],
        (_, client, number) => new Invoke(number, new Send($"{client.Node}-{number}")))
    {
        FirstNumber = scenario.Workload.Count + 1,
        Think = Wait.Millis(1, 800),
    };
}
