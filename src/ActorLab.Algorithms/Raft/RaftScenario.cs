using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;

namespace ActorLab.Algorithms.Raft;

/// <summary>Raft servers <c>n1/server</c> to <c>nK/server</c>, with a client of the key-value store on each node.</summary>
public static class RaftScenario
{
    public const string Name = "raft";

    /// <summary>For simulator and checker: with a workload and faults.</summary>
    public static readonly ScenarioFamily Family = new(
        Name,
        "A replicated key-value store on Raft.",
        [
            new ScenarioParameter("servers", "servers, each with a client", Default: 3, Least: 1, Most: 9),
            new ScenarioParameter("operations", "operations of the workload, spread over the clients", 10, 0, 1_000),
            new ScenarioParameter("keys", "different keys in the workload", 2, 1, 100),
            new ScenarioParameter("limit", "seconds an operation may take", 5, 1, 60),
            new ScenarioParameter("crashes", "crashes that may happen", 0, 0, 100),
            new ScenarioParameter("drops", "messages that may be lost", 0, 0, 1_000),
            new ScenarioParameter("duplicates", "messages that may arrive twice", 0, 0, 1_000),
            new ScenarioParameter("terms", "the checker explores no states beyond this term; 0 for no bound", 0, 0, 1_000),
            new ScenarioParameter("rounds", "nor with more rounds of heartbeats in a term; -1 for no bound", -1, -1, 1_000),
            ScenarioParameter.Switch("clients", "a client on each node; off: operations come to the servers from outside", isOn: true),
            ScenarioParameter.Switch("hurry", "timeouts that delays often exceed, and one entry in a message"),
            ScenarioParameter.Switch("lossy", "messages may be lost; off: they may only be delayed forever", isOn: true),
            new ScenarioParameter("members", "initial members; 0: all servers", 0, 0, 9),
            new ScenarioParameter("compact", "take a snapshot after this many applied entries; 0: only on request", 0, 0, 1_000),
            new ScenarioParameter("snapshots", "snapshot requests in the workload, one per server from n1 on", 0, 0, 9),
            new ScenarioParameter("removes", "requests in the workload to remove n1, one per server from n1 on", 0, 0, 9),
            new ScenarioParameter("adds", "requests in the workload to add the last server, one per server from n1 on", 0, 0, 9),
            new ScenarioParameter("transfers", "leadership transfers in the workload, to n1, n2 and so on, all sent to n1", 0, 0, 9),
            ScenarioParameter.Switch("followers", "reads are answered by the server of the client's node; off: by the leader"),
            new ScenarioParameter("stage", "1: begins with two membership changes half done; 2: with a snapshot that one server lacks", 0, 0, 2),
            new ScenarioParameter("linger", "milliseconds a leader waits to batch commands; 0: no batching", 0, 0, 1_000),
            ScenarioParameter.Switch("thrifty", "new entries go to a majority, and to the others with the next heartbeat; off: to all at once"),
            ScenarioParameter.Switch("prevote", "PreVote and CheckQuorum; off: the elections of the paper's Figure 2", isOn: true),
            ScenarioParameter.Switch("leases", "followers give their leader a lease; off: one election timer, no CheckQuorum", isOn: true),
            ScenarioParameter.Switch("sessions", "clients open sessions and retry writes; off: they send each write once", isOn: true),
            new ScenarioParameter("colours", "writes of red, blue and green to the key x, sent straight to n1, n2 and n3", 0, 0, 3),
        ],
        given => With(given, (members, options) => new RaftServer(members, options)))
    {
        Paper = "Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm, 2014",
        Guarantee = _ => HistoryGuarantee.Linearizable.As(KvStore.Instance),
        Load = scenario => KvLoad.Of(scenario, RaftServer.ClientRoleName),
        Promises = given => given.IsOn("hurry") ? [] : RaftLiveness.All, // with timeouts that delays exceed no leader stays
    };

    /// <summary>Leaders come and go before they commit anything, as in Figures 7 and 8.</summary>
    private static readonly RaftOptions Hurried = RaftOptions.Default with
    {
        ElectionTimeoutEarliest = TimeSpan.FromMilliseconds(40),
        ElectionTimeoutLatest = TimeSpan.FromMilliseconds(60),
        HeartbeatInterval = TimeSpan.FromMilliseconds(15),
        MaxBatchBytes = 1,
    };

    /// <summary>For a cluster: without a workload.</summary>
    /// <param name="servers">How many, 1 to 9.</param>
    /// <param name="options">The same for all of them.</param>
    public static Scenario Of(int servers, RaftOptions options) =>
        Of(servers, options, ClientOptions.Default, (members, chosen) => new RaftServer(members, chosen));

    /// <summary>With servers of another make: mutants, and settings of their own.</summary>
    public static Scenario Of(
        int servers, RaftOptions options, ClientOptions clients, Func<Set<NodeId>, RaftOptions, RaftServer> server)
    {
        if (servers is < 1 or > 9)
        {
            throw new FormatException($"A lab has 1 to 9 servers, not {servers}.");
        }

        return Of(NodeId.Range(servers), NodeId.Range(servers), options, clients, server);
    }

    /// <summary>With servers that are no members at first.</summary>
    /// <param name="nodes">The nodes of all servers.</param>
    /// <param name="members">Those of the first members.</param>
    /// <param name="options">The same for all of them.</param>
    public static Scenario Of(Set<NodeId> nodes, Set<NodeId> members, RaftOptions options) =>
        Of(nodes, members, options, ClientOptions.Default, (first, chosen) => new RaftServer(first, chosen));

    /// <summary>With servers of another make, of which some are no members at first.</summary>
    public static Scenario Of(
        Set<NodeId> nodes, Set<NodeId> members, RaftOptions options, ClientOptions clients,
        Func<Set<NodeId>, RaftOptions, RaftServer> server)
    {
        if (members.IsEmpty || members.Count > 9 || !members.IsSubsetOf(nodes))
        {
            throw new FormatException(
                $"The members must be 1 to 9 of the servers {string.Join(", ", nodes)}, not {string.Join(", ", members)}.");
        }

        var serverRole = RoleBinding.Of(server(members, options with { Servers = nodes }));
        var clientRole = StoreClient.Of(RaftServer.ProtocolFor(options), clients);
        var clientPlaces = nodes.Select(node => new Placement(new Address(node, RaftServer.ClientRoleName), clientRole));
        var serverPlaces = nodes.Select(node => new Placement(new Address(node, RaftServer.RoleName), serverRole));
        return new Scenario
        {
            Name = Name,
            Illustration = RaftFigures.Illustration,
            Placements = serverPlaces.Concat(options.HasClients ? clientPlaces : [])
                .OrderBy(placement => placement.Address).ToSeq(),
            Operations = KvOperations.For(RaftServer.ClientRoleName).AddRange(RaftOperations.For(RaftServer.RoleName)),
            Observers = RaftProperties.Observers,
            Properties = RaftProperties.All,
            // Only a leader without followers has nothing left to wait for.
            ValidEnd = world => world.All<RaftState>().Any(server => server.State.Leadership is not null),
            Network = new Network(Lossy: true),
            Highlights = RaftHighlights.Of,
        };
    }

    /// <summary>The scenario of a family's arguments, with servers of some make.</summary>
    internal static Scenario With(ScenarioArguments given, Func<Set<NodeId>, RaftOptions, RaftServer> server)
    {
        var chosen = (given.IsOn("hurry") ? Hurried : RaftOptions.Default) with
        {
            HasClients = given.IsOn("clients"),
            PreVote = given.IsOn("prevote"),
            CheckQuorum = given.IsOn("prevote") && given.IsOn("leases"),
            CompactEntries = given["compact"],
            MaxChunkBytes = 64,
            Linger = TimeSpan.FromMilliseconds(given["linger"]),
            Thrifty = given.IsOn("thrifty"),
            FollowerReads = given.IsOn("followers"),
        };
        var stage = given["stage"];
        if (stage > 0)
        {
            chosen = chosen with { FirstDisks = RaftStages.Disks(stage), MaxChunkBytes = 1 };
            given = given.With("servers", RaftStages.Servers(stage));
        }

        var (nodes, members) = (given["servers"], given["members"] == 0 ? given["servers"] : given["members"]);
        var changes = Changes(given).AddRange(ColourWrites(given).ToSeq());
        var scenario = Of(NodeId.Range(nodes), NodeId.Range(members), chosen, ClientOptions.Default, (voters, options) =>
        {
            var made = server(voters, options);
            made.HasLeases = given.IsOn("leases");
            return made;
        });
        return scenario with
        {
            Illustration = given["colours"] > 0 ? RaftDataCards.AddTo(scenario.Illustration) : scenario.Illustration,
            Placements = given.IsOn("sessions") ? scenario.Placements : WithoutSessions(scenario.Placements, chosen),
            Workload = Enumerable.Range(1, given["operations"]).Select(number => Plan(number, given)).ToSeq().AddRange(changes)
                .AddRange(RaftStages.Workload(stage)),
            Properties = given["compact"] > 0 || given["snapshots"] > 0 || stage == RaftStages.Snapshot
                ? RaftProperties.All.Add(RaftProperties.SnapshotInstalled)
                : RaftProperties.All,
            Faults = new FaultBudget(given["crashes"], given["drops"], given["duplicates"]),
            Network = new Network(Lossy: given.IsOn("lossy"), Duplicating: given["duplicates"] > 0),
            Interchangeable = !given.IsOn("clients") && given["operations"] == 0 && members == nodes && changes.IsEmpty && stage == 0
                ? NodeId.Range(nodes).ToSet()
                : [],
            Constraint = Bound(given["terms"], given["rounds"], stage),
        };
    }

    private static Seq<Placement> WithoutSessions(Seq<Placement> placements, RaftOptions options)
    {
        var client = RoleBinding.Of(new SessionlessClient(RaftServer.ProtocolFor(options), ClientOptions.Default));
        return [.. placements.Select(placed => placed.Address.Role == RaftServer.ClientRoleName ? placed with { Role = client } : placed)];
    }

    /// <summary>What whoever runs the servers asks for, of servers in turn: only one that leads, or knows who does, heeds it.</summary>
    private static Seq<PlannedOperation> Changes(ScenarioArguments given)
    {
        var (first, last) = (Node(1), Node(given["servers"]));
        return [
            .. Of("snapshots", _ => new RaftChange.TakeSnapshot()),
            .. Of("removes", _ => new RaftChange.Remove(first)),
            .. Of("adds", _ => new RaftChange.Add(last)),
            .. Enumerable.Range(1, given["transfers"]).Select(number => Ask(1, new RaftChange.Transfer(Node(number)))),
        ];

        IEnumerable<PlannedOperation> Of(string name, Func<int, RaftChange> change) =>
            Enumerable.Range(1, given[name]).Select(number => Ask(((number - 1) % given["servers"]) + 1, change(number)));

        static PlannedOperation Ask(int node, RaftChange change) =>
            new(new Address(Node(node), RaftServer.RoleName), new Invoke(0, change));

        static NodeId Node(int number) => new($"n{number}");
    }

    /// <summary>Each comes from a user of its own, who opens no session and so has a negative id.</summary>
    private static IEnumerable<PlannedOperation> ColourWrites(ScenarioArguments given) =>
        Seq.Of("red", "blue", "green").Take(given["colours"]).Select((colour, i) => new PlannedOperation(
            RaftServer.ServerOn(new NodeId($"n{(i % given["servers"]) + 1}")),
            new StoreMessage.Request(-1 - i, 1, 1, new KvCommand.Put("x", colour))));

    private static Func<IWorld, bool>? Bound(int terms, int rounds, int stage) => (terms, rounds, stage) is (0, -1, 0) ? null : world =>
        (stage == 0 || RaftStages.IsWithin(stage, world)) && world.All<RaftState>().All(server =>
            (terms == 0 || server.State.CurrentTerm <= terms)
            && (rounds < 0 || (server.State.Leadership?.Round ?? 0) <= rounds));

    private static PlannedOperation Plan(int number, ScenarioArguments given)
    {
        var node = new NodeId($"n{((number - 1) % given["servers"]) + 1}");
        var command = KvWorkload.CommandOf(number, given["keys"]);
        return given.IsOn("clients")
            ? new PlannedOperation(
                new Address(node, RaftServer.ClientRoleName),
                new Invoke(number, command, TimeSpan.FromSeconds(given["limit"])))
            // Of no session, so that it is replicated and committed like any other, and changes nothing when it is applied.
            : new PlannedOperation(new Address(node, RaftServer.RoleName), new StoreMessage.Request(0, number, number, command));
    }
}
