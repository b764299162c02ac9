using ActorLab.Core;

namespace ActorLab.Algorithms.Quorum;

/// <summary>A coordinator and a replica on each node.</summary>
public static class QuorumScenario
{
    public const string Name = "quorum";

    internal const int MaxNodes = 9;

    /// <summary>A write of unknown outcome makes its key harder to judge for ever after, so a long run moves on to new keys.</summary>
    private const int OperationsPerKeys = 200;

    private const int MinKeys = 2;
    private const int UsersPerKey = 3;

    internal static readonly Seq<ScenarioParameter> Quorums =
    [
        new ScenarioParameter("replicas", "N, the replicas of each key; 0 for three, or all nodes if there are fewer", 0, 0, MaxNodes),
        new ScenarioParameter("read", "R, the replies that a read waits for; 0 for a majority", 0, 0, MaxNodes),
        new ScenarioParameter("write", "W, the replies that a write waits for; 0 for a majority", 0, 0, MaxNodes),
    ];

    internal static readonly ScenarioParameter Repair = ScenarioParameter.Switch("repair", "a read updates the replicas that it finds behind");

    public static readonly ScenarioFamily Family = new(
        Name, "Quorum registers: which of N, R, W and write-back make a store without a leader linearizable.",
        [
            new ScenarioParameter("nodes", "nodes, each with a coordinator and a replica", 3, 1, MaxNodes),
            .. Quorums,
            ScenarioParameter.Switch("writeback", "a read returns a value only when W nodes hold it", isOn: true),
            ScenarioParameter.Switch("sloppy", "other nodes stand in for replicas that do not answer"),
            Repair,
            new ScenarioParameter("puts", "writes of one key, each through the next node", 1, 0, 100),
            new ScenarioParameter("gets", "reads of it, through the nodes after those", 2, 0, 100),
            new ScenarioParameter("readers", "the checker stops beyond this many reads at a time", 1, 1, 100),
            new ScenarioParameter("retries", "the checker stops beyond this many retries of a request; sloppy quorums get at least one", 0, 0, 100),
        ],
        given => With(given, QuorumProperties.Ordering.AddRange(QuorumProperties.Storage)))
    {
        Paper = "Gifford, Weighted Voting for Replicated Data, 1979; Attiya, Bar-Noy and Dolev, Sharing Memory Robustly in Message-Passing Systems, 1995",
        Load = scenario => LoadOf(scenario, []),
        Guarantee = _ => QuorumProperties.Linearizable,
        Promises = _ => QuorumProperties.Progress,
    };

    /// <summary>The same roles with sloppy quorums, held only to what those promise.</summary>
    public static readonly ScenarioFamily Handoff = Family
        .WithDefault("sloppy", 1).WithDefault("writeback", 0).WithDefault("replicas", 2).WithDefault("gets", 0) with
    {
        Name = $"{Name}-handoff",
        Summary = "Sloppy quorums with hinted handoff: reads may be stale, but every write is kept and finds its way home.",
        Paper = "DeCandia and others, Dynamo: Amazon's Highly Available Key-value Store, 2007, section 4.6",
        Build = given => With(given, QuorumProperties.Storage),
        Guarantee = null,
    };

    /// <param name="ring">Where keys live.</param>
    /// <param name="level">For operations that choose none of their own.</param>
    /// <param name="repairs">Whether reads update the replicas that they find behind.</param>
    /// <exception cref="FormatException">There are no such quorums.</exception>
    public static Scenario Of(Ring ring, QuorumLevel level, bool repairs) => ring.Refusal(level) is { } refusal ? throw new FormatException(refusal) : new()
    {
        Name = Name,
        Illustration = QuorumFigures.Illustration,
        Placements =
        [
            .. ring.Nodes.Select(node => new Placement(Coordinator.At(node), RoleBinding.Of(new Coordinator(ring, repairs)))),
            .. ring.Nodes.Select(node => new Placement(Replica.At(node), RoleBinding.Of(new Replica()))),
        ],
        Operations = QuorumOperations.For(ring, level),
        Observers = [QuorumProperties.Observer],
        Properties = QuorumProperties.Ordering.AddRange(QuorumProperties.Storage),
    };

    internal static Ring RingOf(Set<NodeId> nodes, ScenarioArguments given) => new(nodes, given["replicas"] > 0 ? given["replicas"] : Math.Min(3, nodes.Count));

    internal static QuorumLevel LevelOf(Ring ring, ScenarioArguments given) =>
        new(given["read"] > 0 ? given["read"] : ring.Majority, given["write"] > 0 ? given["write"] : ring.Majority);

    private static Scenario With(ScenarioArguments given, Seq<Property> properties)
    {
        var ring = RingOf(NodeId.Range(given["nodes"]), given);
        var level = LevelOf(ring, given) with { WriteBack = given.IsOn("writeback"), Sloppy = given.IsOn("sloppy") };
        var (puts, gets, readers, retries) = (given["puts"], given["gets"], given["readers"], Math.Max(given["retries"], given["sloppy"]));
        properties = [.. properties.Select(property => property with
        {
            Assumes = property.Assumes.AddRange(QuorumPremises.Of(property.Name, ring, level)),
        })];
        properties = puts > 0 && gets > 0 ? properties.Add(QuorumProperties.ReadMeetsWrite) : properties;
        return Of(ring, level, given.IsOn(Repair.Name)) with
        {
            Workload =
            [
                .. Enumerable.Range(0, puts + gets).Select(i => new PlannedOperation(
                    Coordinator.At(ring.Nodes[i % ring.Nodes.Count]), new Invoke(i + 1, new QuorumCommand("x", i < puts ? $"v{i + 1}" : null, level)))),
            ],
            Properties = puts > 0 && level.Sloppy && ring.Replicas < ring.Nodes.Count ? properties.Add(QuorumProperties.HintIsKept) : properties,
            Network = new Network(OneCopy: true, NoOpDeliversVanish: !level.Sloppy), // A stand-in may ignore a HandedOff now and heed it later.
            ValidEnd = ValidEnds.Fulfilling(QuorumProperties.Progress),
            Constraint = world => QuorumProperties.Requests(world).All(request => request.Retries <= retries)
                && QuorumProperties.Requests(world).Count(request => !request.IsWrite && request.Phase != RequestPhase.Repair) <= readers,
        };
    }

    /// <summary>Users on all nodes who read and write a few keys. Each write has its own value, so that a judge can tell them apart.</summary>
    internal static ClientLoad LoadOf(Scenario scenario, Map<string, string> switches)
    {
        return new([.. scenario.Nodes.Select(Coordinator.At)], On(MinKeys))
        {
            FirstNumber = scenario.Workload.Count + 1,
            NextAmong = users => On(Math.Max(MinKeys, users / UsersPerKey)),
        };

        Func<IChoices, Address, long, object> On(int keys) => (dice, target, number) =>
        {
            var key = $"k{dice.Next(keys) + (keys * (number / OperationsPerKeys))}";
            var given = switches.Set("key", key).Set("value", $"{target.Node}-{number}");
            var name = dice.Next(3) == 0 ? "put" : "get";
            return new Invoke(number, scenario.Operations.First(kind => kind.Name == name).Build(given), TimeSpan.FromMilliseconds(600));
        };
    }
}
