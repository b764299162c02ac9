using ActorLab.Algorithms.KeyValue;
using ActorLab.Algorithms.Raft;
using ActorLab.Core;

namespace ActorLab.Algorithms.Leases;

/// <summary>Lock clients, the store that keeps the lock, and a file server on the first node.</summary>
public static class LeaseScenario
{
    public const string Name = "lease";

    /// <summary>What shapes it on every host, with the defaults of a cluster.</summary>
    internal static readonly Seq<ScenarioParameter> Settings =
    [
        new("lease", "milliseconds for which the lock stays taken without a renewal", 3_000, 1, 600_000),
        new("heartbeat", "milliseconds between renewals", 500, 10, 60_000),
        ScenarioParameter.Switch("fencing", "the file server rejects a token lower than one it has seen", isOn: true),
    ];

    public static readonly ScenarioFamily Family = new ScenarioFamily(
        Name, "A lock with leases and fencing tokens, and the file that it guards.",
        [
            new ScenarioParameter("clients", "clients from n2 on, each of which takes the lock and writes", 2, 2, 8),
            .. Settings,
            ScenarioParameter.Switch("raft", "Raft replicates the lock on all nodes, as on a cluster; off: n1 has the only copy"),
            new ScenarioParameter("versions", "the checker explores this many changes of the lock: grants, renewals and releases", 2, 2, 100),
            new ScenarioParameter("crashes", "how often a node may crash in an exploration", 0, 0, 9),
        ],
        given => With(given))
    {
        Paper = "Gray and Cheriton, Leases, 1989; Burrows, The Chubby Lock Service, 2006",
        Load = scenario => new ClientLoad(
            [.. scenario.Placements.Select(placed => placed.Address).Where(address => address.Role == LockClient.RoleName)],
            (_, client, number) => Update(client.Node, number))
        {
            FirstNumber = 2,
            Think = Wait.Millis(50, 400),
        },
        Promises = _ => [LeaseProperties.Progress],
    }.WithDefault("lease", 300).WithDefault("heartbeat", 60);

    /// <summary>For a cluster: a lock client and a Raft server on each node.</summary>
    /// <exception cref="FormatException">The settings (lease, heartbeat, fencing) are unknown or do not fit together.</exception>
    public static Scenario OnNodes(Set<NodeId> nodes, Map<string, int> settings, RaftOptions raft) =>
        Of(nodes, nodes, new ScenarioArguments(Name, Settings, settings), raft, null, null);

    internal static Scenario With(ScenarioArguments given, Func<LockOptions, LockClient>? client = null, FileServer? files = null)
    {
        var nodes = NodeId.Range(given["clients"] + 1);
        var (clients, versions) = (nodes.Remove(nodes[0]), given["versions"]);
        return Of(nodes, clients, given, given.IsOn("raft") ? RaftOptions.Default : null, client, files) with
        {
            Workload = [.. clients.Select(node => new PlannedOperation(LockClient.At(node), Update(node, 1)))],
            Properties = [.. SafetyOf(given), LeaseProperties.TwoHolders, LeaseProperties.LateWrite],
            Faults = new FaultBudget(given["crashes"]),
            Network = new Network(OneCopy: true, NoOpDeliversVanish: given["crashes"] == 0 && !given.IsOn("raft")),
            Constraint = world => world.All<LockClientState>().All(one => (one.State.Proposed ?? one.State.Known).Version <= versions),
        };
    }

    private static Invoke Update(NodeId node, long number) => new(number, new LeaseCommand.Acquire($"{node}-{number}"));

    private static Seq<Property> SafetyOf(ScenarioArguments given) => LeaseProperties.Safety.AlsoAssuming(
        LeaseProperties.NoLateWrite, Premise.OfSetting("the file server checks tokens", given.IsOn("fencing"), "fencing is off"));

    private static Scenario Of(
        Set<NodeId> nodes, Set<NodeId> clients, ScenarioArguments given, RaftOptions? raft, Func<LockOptions, LockClient>? client, FileServer? files)
    {
        var (lease, heartbeat) = (given["lease"], given["heartbeat"]);
        if (lease <= heartbeat)
        {
            throw new FormatException($"A lease of {lease} ms runs out before a heartbeat every {heartbeat} ms can renew it: make lease longer than heartbeat.");
        }

        var options = new LockOptions(
            new Address(nodes[0], SingleStore.RoleName), new Address(nodes[0], FileServer.RoleName),
            TimeSpan.FromMilliseconds(lease), TimeSpan.FromMilliseconds(heartbeat));
        client ??= chosen => new LockClient(chosen);
        return new Scenario
        {
            Name = Name,
            Illustration = LeaseFigures.Illustration,
            Placements =
            [
                new Placement(options.Files, RoleBinding.Of(files ?? new FileServer(given.IsOn("fencing")))),
                .. raft is null ? [new Placement(options.Store, RoleBinding.Of(new SingleStore()))] : Replicated(nodes, raft),
                .. clients.Select(node => new Placement(
                    LockClient.At(node), RoleBinding.Of(client(raft is null ? options : options with { Store = new Address(node, RaftServer.ClientRoleName) })))),
            ],
            Operations = LeaseOperations.All,
            Observers = [LeaseProperties.Newest],
            Properties = SafetyOf(given),
            ValidEnd = world => world.Running<LockClientState>().All(one => !one.State.IsBusy),
            Highlights = turn => turn is { Before: LockClientState { IsHolding: false }, After: LockClientState { IsHolding: true } holder }
                ? Highlight.Election($"holds the lock with token {holder.Known.Token}")
                : null,
        };
    }

    /// <summary>Raft's own servers, with a gateway in the place of each client.</summary>
    private static IEnumerable<Placement> Replicated(Set<NodeId> nodes, RaftOptions raft)
    {
        var gateway = RoleBinding.Of(new StoreGateway(new Client<KvCommand, KvReply, StoreMessage>(RaftServer.ProtocolFor(raft), ClientOptions.Default)));
        return RaftScenario.Of(nodes, nodes, raft).Placements
            .Select(placement => placement.Address.Role == RaftServer.ClientRoleName ? placement with { Role = gateway } : placement);
    }
}
