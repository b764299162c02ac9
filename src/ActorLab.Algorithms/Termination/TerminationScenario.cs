using ActorLab.Algorithms.ChandyLamport;
using ActorLab.Core;
using ActorLab.Core.Figures;
using static ActorLab.Algorithms.Termination.WorkCommand;

namespace ActorLab.Algorithms.Termination;

/// <summary>A computation that spreads over the nodes and ends, and somebody who finds out that it has.</summary>
public static class TerminationScenario
{
    public const string Name = "termination";

    public static readonly ScenarioFamily Family = new(
        Name,
        "Nodes do tasks and pass them on; snapshots detect when all work is done.",
        [
            new ScenarioParameter("nodes", "workers, one on each node", 2, 2, 9),
            new ScenarioParameter("tasks", "what the first one has to do at the start", 3, 0, 1_000),
            new ScenarioParameter(
                "more", "tasks added after the first detect request, which is then repeated; 0: one request", 0, 0, 1_000),
            new ScenarioParameter("looks", "the checker explores no states with more snapshots; 0 for no bound", 2, 0, 100),
            ScenarioParameter.Switch("fifo", "channels keep order, as the paper assumes; off: they do not", isOn: true),
            ScenarioParameter.Switch("lossy", "messages are lost, repeated and reordered, and roles use reliable links"),
        ],
        given => With(given, worker => new Worker(worker)))
    {
        Paper = "Chandy and Lamport, Distributed Snapshots: Determining Global States of Distributed Systems, 1985, section 5",
        Load = LoadOf,
    };

    /// <summary>What users may ask of a worker.</summary>
    internal static readonly Seq<OperationKind> Operations =
    [
        new(
            "work", "Gives a worker tasks to do or pass on.",
            [new OperationParameter("tasks", $"how many, 1 to {Worker.MostTasks}", 8, Example: "200")], Account.RoleName,
            given => new Work(BankOperations.NumberOf("tasks", given["tasks"], 1, Worker.MostTasks))),
        new(
            "detect", "Takes snapshots until one shows that the work is done.", [], Account.RoleName,
            _ => new Detect()),
        BankOperations.Named("take") with
        {
            Summary = "Starts a snapshot at this worker and waits until it is complete.",
        },
        BankOperations.Named("show") with
        {
            Summary = "Shows this worker's tasks and the completed snapshots that it started.",
        },
    ];

    /// <summary>For a cluster: workers with reliable links, to whom users bring their work.</summary>
    public static Scenario OnNodes(int nodes) => Of(nodes, 0, worker => new Worker(worker)).OverReliableLinks();

    internal static Scenario With(ScenarioArguments given, Func<AccountOptions, Worker> process)
    {
        var scenario = Of(given["nodes"], given["tasks"], process);
        Seq<WorkCommand> wishes = given["more"] == 0 ? [new Detect()]
            : [new Detect(), new Work(given["more"]), new Detect()];
        var hasWork = given["tasks"] + given["more"] > 0;
        scenario = scenario with
        {
            Properties = scenario.Properties.Where(property => hasWork || property.Name != TerminationProperties.WorkOnItsWay).ToSeq()
                .AlsoAssuming(Premises.FifoLinks(given.IsOn("fifo"))),

            // By another than the one that has the work.
            Workload = [.. wishes.Select((wish, i) => new PlannedOperation(Account.At(scenario.Nodes[1]), new Invoke(i + 1, wish)))],
            Network = new Network(FifoPerLink: given["fifo"] == 1),
            Constraint = given["looks"] == 0 ? null : world =>
                world.All<WorkerState>().All(worker => worker.State.Disk.Account.Taken <= given["looks"]),
        };
        return given["lossy"] == 1 ? scenario.OverReliableLinks() : scenario;
    }

    private static Scenario Of(int count, long tasks, Func<AccountOptions, Worker> process)
    {
        var nodes = NodeId.Range(count);
        return new Scenario
        {
            Name = Name,
            Illustration = new() { Facts = FactsOf, Card = CardOf },
            Placements = nodes.Select((node, i) => new Placement(Account.At(node), RoleBinding.Of(process(
                new AccountOptions(i == 0 ? tasks : 0, nodes.Remove(node), nodes.Remove(node), nodes))))).ToSeq(),
            Operations = Operations,
            Observers = [WorkRecord.Observer],
            Properties = TerminationProperties.All,
            ValidEnd = ValidEnds.Fulfilling(TerminationProperties.All),
            Fairness = [Fairness.EveryDelivery, Fairness.EveryTimer, Fairness.EveryOperation],
            Highlights = HighlightOf,
        };
    }

    /// <summary>Users who bring work, and users who want to know when it is done.</summary>
    private static ClientLoad LoadOf(Scenario scenario) => new(
        [.. scenario.Nodes.Select(Account.At)],
        (random, _, number) => new Invoke(number, random.Next(10) switch
        {
            < 4 => new Detect(),
            _ => new Work(1 + random.Next(8)),
        }))
    {
        FirstNumber = scenario.Workload.Count + 1,
        Think = Wait.Millis(50, 600),
    };

    private static Highlight? HighlightOf(Happening turn)
    {
        if (turn is not { Before: WorkerState { Disk: var before }, After: WorkerState { Disk: var after } })
        {
            return null;
        }

        return after.Watch?.Found is { } found && found != before.Watch?.Found
            ? Highlight.Decision($"the work is done, says {found}")
            : SnapshotScenario.CutIn(turn);
    }

    private static ActorCard? CardOf(object state) => state is WorkerState { Disk.Account.Balance: var tasks }
        ? Cards.OfFacts(FactsOf(state)) with { Face = tasks == 0 ? new Box("") : new Box(Counted.Of(tasks, "task"), Ink.Orange) }
        : null;

    private static IEnumerable<string?> FactsOf(object state) => state switch
    {
        WorkerState worker => [$"has {Counted.Of(worker.Disk.Account.Balance, "task")}"],
        _ => [],
    };
}
