using ActorLab.Algorithms.Quorum;
using ActorLab.Core;

namespace ActorLab.Algorithms.Sessions;

/// <summary>The quorum store, with a session in the place of each coordinator.</summary>
internal static class SessionScenario
{
    public const string Name = "sessions";

    public static readonly Seq<ScenarioParameter> Settings =
    [
        QuorumScenario.Quorums[0],
        .. QuorumScenario.Quorums.Skip(1).Select(size => size with { Default = 1 }),
        ScenarioParameter.Switch("yours", "a session remembers what it has written", isOn: true),
        ScenarioParameter.Switch("monotonic", "a session remembers what it has read", isOn: true),
    ];

    public static readonly ScenarioFamily Family = new(
        Name, "Session guarantees: with quorums that do not overlap, a user still reads her own writes, and never goes back in time.",
        [
            new("nodes", "nodes, each with a session and a replica", 2, 2, QuorumScenario.MaxNodes),
            .. Settings,
            new("puts", "writes in the session of n1", 1, 0, 100),
            new("gets", "reads in that session, after its writes", 2, 0, 100),
            new("others", "writes in the session of n2", 1, 0, 100),
        ],
        given => With(given, Correct))
    {
        Paper = "Terry and others, Session Guarantees for Weakly Consistent Replicated Data, 1994, sections 3 and 4",
        Load = scenario => QuorumScenario.LoadOf(scenario, []),
        Promises = given => [.. SessionJudge.Properties.Where(guarantee => !IsTested(guarantee, given))],
    };

    public static Session Correct(Coordinator coordinator, Guarantees guarantees) => new(coordinator, guarantees);

    /// <exception cref="FormatException">There are no such quorums.</exception>
    public static Scenario Of(Set<NodeId> nodes, ScenarioArguments given, Func<Coordinator, Guarantees, Session> newSession)
    {
        var ring = QuorumScenario.RingOf(nodes, given);
        var store = QuorumScenario.Of(ring, QuorumScenario.LevelOf(ring, given), repairs: false);
        var session = newSession(new Coordinator(ring, repairs: false), new Guarantees(given.IsOn("yours"), given.IsOn("monotonic")));
        return store with
        {
            Name = Name,
            Placements =
            [
                .. store.Placements.Select(
                    one => one.Address.Role == Coordinator.RoleName ? one with { Role = RoleBinding.Of(session) } : one),
            ],
            Illustration = store.Illustration with { Figures = run => [SessionFigures.Draw(run, ring)] },
            Observers = [SessionJudge.Observer],
            Properties = SessionJudge.Properties,
        };
    }

    public static Scenario With(ScenarioArguments given, Func<Coordinator, Guarantees, Session> newSession)
    {
        var nodes = NodeId.Range(given["nodes"]);
        var scenario = Of(nodes, given, newSession) with { Properties = [.. SessionJudge.Properties.Where(one => IsTested(one, given))] };
        if (scenario.Properties.IsEmpty)
        {
            throw new FormatException("These operations test no guarantee: give a session two writes, or a write and a read.");
        }

        var level = QuorumScenario.LevelOf(QuorumScenario.RingOf(nodes, given), given);
        var (puts, own) = (given["puts"], given["puts"] + given["gets"]);
        if (puts > 0 && given.IsOn("yours") && level is { Write: 1 } && given["replicas"] != 1)
        {
            var isBehind = new Property.Sometimes(
                "A Replica Is Behind", "A session's floor is above the copy of a replica.", IsAheadOfAReplica);
            scenario = scenario with { Properties = scenario.Properties.Add(isBehind) };
        }

        return scenario with
        {
            Workload =
            [
                .. Enumerable.Range(1, own).Select(i => Planned(nodes[0], i, i <= puts)),
                .. Enumerable.Range(own + 1, given["others"]).Select(i => Planned(nodes[1], i, isPut: true)),
            ],
            Network = new Network(OneCopy: true, NoOpDeliversVanish: true),
            ValidEnd = ValidEnds.Anywhere,
            Constraint = world => world.All<SessionState>()
                .All(session => session.State.Open.Count <= 1 && session.State.Open.Values.All(request => request.Retries == 0)),
        };

        PlannedOperation Planned(NodeId node, int number, bool isPut) =>
            new(Coordinator.At(node), new Invoke(number, new QuorumCommand("x", isPut ? $"v{number}" : null, level)));
    }

    /// <summary>Whether the checker's operations can break a guarantee. The others are judged only under the simulator's load.</summary>
    private static bool IsTested(Property guarantee, ScenarioArguments given) => guarantee.Name switch
    {
        SessionJudge.ReadYourWrites => given["puts"] > 0 && given["gets"] > 0,
        SessionJudge.MonotonicReads => given["gets"] > 1 && given["puts"] + given["others"] > 0,
        _ => given["puts"] > 1 || given["others"] > 1,
    };

    private static bool IsAheadOfAReplica(IWorld world) => world.All<SessionState>().SelectMany(session => session.State.Disk.Floors)
        .Any(floor => world.All<ReplicaState>().Any(replica => floor.Value.IsAfter(replica.State.Disk.RowOf(floor.Key).Copy.Version)));
}
