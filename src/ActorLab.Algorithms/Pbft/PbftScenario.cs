using ActorLab.Algorithms.KeyValue;
using ActorLab.Algorithms.Liars;
using ActorLab.Core;
using static ActorLab.Algorithms.Pbft.PbftMessage;

namespace ActorLab.Algorithms.Pbft;

/// <summary>The roles that a scenario is built of: the right ones, or mutants.</summary>
internal sealed record PbftRoles(Func<PbftGroup, PbftKeys, Replica> Replica, Func<PbftGroup, PbftKeys, PbftClient> Client)
{
    public static readonly PbftRoles Right = new((group, keys) => new Replica(group, keys), (group, keys) => new PbftClient(group, keys));
}

/// <summary>A replica and a client on each node. Any replica can be a traitor.</summary>
public static class PbftScenario
{
    public const string Name = "pbft";

    /// <summary>The parameters of the protocol itself, with their defaults on a cluster.</summary>
    internal static readonly Seq<ScenarioParameter> Protocol =
    [
        new("f", "faulty replicas to tolerate; -1 for as many as 3f + 1 allows", -1, -1, 4),
        new("quorum", "replicas in a quorum; 0 for the smallest safe size", 0, 0, 9),
        new("period", "sequence numbers between checkpoints", 32, 1, 100),
        new("batch", "requests in a batch, at most", 128, 1, 1_000),
        new("timeout", "milliseconds until a backup suspects the primary", 1_000, 50, 60_000),
        ScenarioParameter.Switch("signatures", "Ed25519; off: checksums stand in for signatures", isOn: true),
    ];

    public static readonly ScenarioFamily Family = new ScenarioFamily(
        Name,
        "A replicated key-value store on PBFT, with clients: for the simulator.",
        [
            new("replicas", "how many replicas", 4, 1, 9),
            .. Protocol,
            .. StoreLies.Parameters(PbftLies.For(default)),
            ScenarioParameter.Switch("clients", "a client on each node; off: a finite model without clients or retransmission", isOn: true),
            new("requests", "requests in the workload", 1, 1, 100),
            new("views", "without clients: how many view changes may happen", 0, 0, 3),
            ScenarioParameter.Switch("finish", "the checker explores the phases of the last view too; off: only its start", isOn: true),
            ScenarioParameter.Switch("reduce", "the checker delivers votes only when they count, to one replica at a time, and checks only safety"),
        ],
        given => With(given, PbftRoles.Right))
    {
        Paper = "Castro and Liskov, Practical Byzantine Fault Tolerance, 1999",
        Guarantee = _ => HistoryGuarantee.Linearizable.As(KvStore.Instance),
        Load = scenario => KvLoad.Of(scenario, PbftGroup.ClientRole) is { } load ? load with { Think = Wait.Millis(1, 300) } : null,
        Promises = given => given.IsOn("clients") ? [PbftProperties.AllKeepUp(GroupOf(NodeId.Range(given["replicas"]), given))] : [],
    }.WithDefault("signatures", 0).WithDefault("period", 8).WithDefault("timeout", 200);

    public static readonly ScenarioFamily Model = Family.WithDefault("clients", 0).WithDefault("batch", 1) with
    {
        Name = "pbft-model",
        Summary = "The same replicas with a fixed set of requests and no retransmission: for the checker.",
    };

    /// <summary>For a cluster: everybody is loyal at first.</summary>
    public static Scenario Of(PbftGroup group, bool signatures = true) => Of(group, PbftKeys.For(group.Nodes, signatures), PbftRoles.Right, default);

    /// <exception cref="ArgumentException">The parameters need more replicas.</exception>
    internal static PbftGroup GroupOf(Set<NodeId> nodes, ScenarioArguments given)
    {
        var group = new PbftGroup(nodes, given["f"] < 0 ? (nodes.Count - 1) / 3 : given["f"])
        {
            Period = given["period"],
            MaxBatch = given["batch"],
            Timeout = TimeSpan.FromMilliseconds(given["timeout"]),
        };
        return group.F >= nodes.Count ? throw new ArgumentException($"f={group.F} leaves no loyal replica among {nodes.Count}: choose a smaller f.")
            : given["quorum"] > nodes.Count ? throw new ArgumentException($"quorum={given["quorum"]} is more than the number of replicas, {nodes.Count}.")
            : given["quorum"] == 0 ? group
            : group with { Quorum = given["quorum"] };
    }

    internal static Scenario With(ScenarioArguments given, PbftRoles roles)
    {
        var group = GroupOf(NodeId.Range(given["replicas"]), given) with { PageBytes = 256 }; // so that even a small store has several pages
        var keys = PbftKeys.For(group.Nodes, given.IsOn("signatures"));
        var traitors = StoreLies.TraitorsOf(given, group.Nodes, PbftLies.For(keys));
        var commands = Enumerable.Range(1, given["requests"]).Select(number => (Number: number, Command: KvWorkload.CommandOf(number, 1)));
        var client = new Address(group.Nodes[^1], PbftGroup.ClientRole);
        if (!given.IsOn("clients"))
        {
            var requests = commands.Select(one => keys[client.Node].Sign(new Request(one.Number, 1, one.Command)));
            return Closed(Of(group with { Model = new ClosedModel([.. requests], given["views"]) }, keys, roles, traitors), group, given);
        }

        var scenario = Of(group, keys, roles, traitors);
        return scenario with
        {
            Workload = [.. commands.Select(one => new PlannedOperation(client, new Invoke(one.Number, one.Command, ClientOptions.Default.Limit)))],
            Properties = [.. scenario.Properties, PbftProperties.Executes, PbftProperties.ViewChanges, PbftProperties.Stabilizes],
        };
    }

    private static Scenario Of(PbftGroup group, Map<NodeId, PbftKeys> keys, PbftRoles roles, Map<NodeId, string> traitors)
    {
        var replicas = group.Replicas.Select(at => new Placement(at, RoleBinding.Of(roles.Replica(group, keys[at.Node]))));
        var clients = group.Nodes.Select(node => new Placement(new Address(node, PbftGroup.ClientRole), RoleBinding.Of(roles.Client(group, keys[node]))));
        var scenario = new Scenario
        {
            Name = Name,
            Illustration = PbftFigures.Of(group),
            Placements = [.. replicas.Concat(group.Model is null ? clients : []).OrderBy(placement => placement.Address)],
            Operations = KvOperations.For(PbftGroup.ClientRole),
            Network = new Network(Lossy: true),
            ValidEnd = ValidEnds.Anywhere, // Progress judges the ends.
            Highlights = HighlightOf,
        };
        scenario = PbftProperties.Judged(scenario, keys[group.Nodes[0]]);
        scenario = scenario with { Properties = scenario.Properties.OnlyAssuming(PbftPremises.Of(group)) };
        return scenario.WithTurncoats(PbftGroup.ReplicaRole, PbftLies.For(keys), traitors);
    }

    private static Scenario Closed(Scenario scenario, PbftGroup group, ScenarioArguments given)
    {
        var (views, finishes, reduces) = (given["views"], given.IsOn("finish"), given.IsOn("reduce"));
        Property?[] more =
        [
            finishes && !reduces ? PbftProperties.AllExecute(group.F) : null,
            PbftProperties.Executes,
            views > 0 ? PbftProperties.ViewChanges : null,
            given["requests"] >= group.Period * group.MaxBatch ? PbftProperties.Stabilizes : null,
        ];
        return scenario with
        {
            Properties = [.. scenario.Properties, .. more.OfType<Property>()],
            Network = new Network(NoOpDeliversVanish: true),
            Fairness = [Fairness.EveryDelivery, Fairness.EveryTimer],
            Constraint = finishes && !reduces ? null : world =>
            {
                var replicas = world.Addresses.Select(at => (ReplicaState)TurncoatState.Unmask(world.StateAt(at))).ToList();
                var tallies = replicas.Sum(one => one.Votes.Count) + (views == 1 ? replicas.Count(one => OnlyStoresViewChanges(one, group)) : 0);
                return (!reduces || (tallies <= 1 && replicas.TrueForAll(HasNoEarlyVote)))
                    && (finishes || !replicas.Exists(one => one.Disk.Log.Keys.Any(one.IsPrepared) && one.View == views));
            },
        };
    }

    /// <summary>A vote that is merely stored has no effect, so it may as well arrive just before the one that completes its quorum.</summary>
    private static bool HasNoEarlyVote(ReplicaState replica) =>
        replica.Votes.Values.SelectMany(votes => votes.Values).All(vote =>
            vote.View == replica.View && replica.AcceptedAt(vote.Number) is not null && (vote is Prepare || replica.IsPrepared(vote.Number)));

    /// <summary>The same goes for view changes that are too few to make a replica join, or to start the view.</summary>
    private static bool OnlyStoresViewChanges(ReplicaState replica, PbftGroup group) =>
        replica.ViewChanges.Count - (replica.IsActive ? 0 : 1) is > 0 and var ofOthers && ofOthers <= group.F && replica.ViewChanges.Count < group.Quorum;

    private static Highlight? HighlightOf(Happening turn) => turn is not { Before: ReplicaState before, After: ReplicaState after } ? null
        : after.Disk.NewView is { } next && next != before.Disk.NewView && next.From == turn.Where.Node ? Highlight.Election($"starts view {next.View}")
        : after.Executed > before.Executed ? Highlight.Decision($"executes {after.Executed}")
        : null;
}
