using ActorLab.Core;

namespace ActorLab.Algorithms.Mutex;

/// <summary>Builds the scenarios of one algorithm: processes that increment a counter, one at a time.</summary>
/// <param name="Name">Of its scenarios and its palette.</param>
/// <param name="Process">Its role.</param>
/// <param name="Witnesses">What is reached when two processes ask.</param>
public sealed record MutexVariant(string Name, Func<MutexOptions, MutexProcess> Process, Seq<Property> Witnesses)
{
    public Seq<Property> Properties { get; init; } = MutexProperties.All;

    /// <summary>Whether the algorithm relies on links that keep order.</summary>
    public bool NeedsFifo { get; init; }

    /// <summary>For a cluster: processes with reliable links and no workload.</summary>
    public Scenario OnNodes(Set<NodeId> nodes) => Of(nodes, Process).OverReliableLinks();

    internal ScenarioFamily Family(string summary, string paper) => new(
        Name, summary,
        [
            new ScenarioParameter("nodes", "processes, one on each node", 3, 2, 9),
            new ScenarioParameter("entries", "increments that users want, each from the next process", 3, 0, 1_000),
            ScenarioParameter.Switch("lossy", "messages are lost and repeated, and roles use reliable links"),
            .. NeedsFifo ? Seq.Of(ScenarioParameter.Switch("fifo", "links keep order, as the paper assumes", isOn: true)) : [],
        ],
        given => With(given, Process))
    {
        Paper = paper,
        Load = LoadOf,
    };

    internal Scenario With(ScenarioArguments given, Func<MutexOptions, MutexProcess> process)
    {
        var nodes = NodeId.Range(given["nodes"]);
        var scenario = Of(nodes, process) with
        {
            Workload = [.. Enumerable.Range(0, given["entries"]).Select(i => new PlannedOperation(MutexProcess.At(nodes[i % nodes.Count]), Increment(i + 1)))],
            Properties = given["entries"] < 2 ? Properties : Properties.AddRange(Witnesses),
            Network = new Network(FifoPerLink: NeedsFifo && given.IsOn("fifo")),
        };
        if (given.IsOn("lossy"))
        {
            return scenario.OverReliableLinks();
        }

        // Unless the order of messages matters, a lost one can only keep a process waiting.
        var properties = NeedsFifo
            ? scenario.Properties.AlsoAssuming(Premise.ReliableNetwork, Premises.FifoLinks(given.IsOn("fifo")))
            : [.. scenario.Properties.Select(property =>
                property is Property.Temporal ? property with { Assumes = property.Assumes.Add(Premise.ReliableNetwork) } : property)];
        return scenario with { Properties = properties };
    }

    private Scenario Of(Set<NodeId> nodes, Func<MutexOptions, MutexProcess> process)
    {
        var counter = new Address(nodes[0], Counter.RoleName);
        return new Scenario
        {
            Name = Name,
            Illustration = Name == "lamport" ? MutexFigures.Illustration with { Arrows = _ => [] } : MutexFigures.Illustration,
            Placements =
            [
                new Placement(counter, RoleBinding.Of(new Counter(nodes))),
                .. nodes.Select(node => new Placement(
                    MutexProcess.At(node), RoleBinding.Of(process(new MutexOptions(nodes.Remove(node), counter, Name))))),
            ],
            Operations = MutexOperations.For(Name),
            Properties = Properties,
            ValidEnd = ValidEnds.Fulfilling(Properties),
            Fairness = [Fairness.EveryDelivery, Fairness.EveryTimer, Fairness.EveryOperation],
            Highlights = turn => MutexProcess.Enters(turn) ? Highlight.Election("enters the critical section") : null,
        };
    }

    private static Invoke Increment(long operation) => new(operation, new MutexCommand.Add());

    /// <summary>Users who increment from all nodes as long as a run lasts.</summary>
    private static ClientLoad LoadOf(Scenario scenario) => new([.. scenario.Nodes.Select(MutexProcess.At)], (_, _, number) => Increment(number))
    {
        FirstNumber = scenario.Workload.Count + 1,
        Think = Wait.Millis(1, 60),
    };
}
