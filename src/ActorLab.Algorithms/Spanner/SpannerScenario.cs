using ActorLab.Algorithms.Raft;
using ActorLab.Algorithms.Transactions;
using ActorLab.Core;

namespace ActorLab.Algorithms.Spanner;

/// <summary>On each node a gateway, and a role for each group.</summary>
internal static class SpannerScenario
{
    public const string Name = "spanner";
    public const string Summary = "A sharded, replicated store with strictly serializable transactions: Spanner in miniature.";

    public static readonly ScenarioParameter Replicas = new("replicas", "members of each group, or all nodes if they are fewer", 3, 1, 9);
    public static readonly ScenarioParameter Ranges = new("ranges", "groups that the keys are divided among at first", 2, 1, 4);
    public static readonly ScenarioParameter Spares = new("spares", "groups that wait for the keys of a split", 0, 0, 4);

    private const int Transfer = 1, WriteSkew = 3, Split = 4;

    /// <summary>A commit wait ends after three bounds, and the second of two conflicting transactions begins its own only then.</summary>
    private const int TicksOfTwoCommits = 6;

    /// <summary>What the checker interleaves. With two ranges, the keys that begin with a and z are in different ones.</summary>
    private static readonly Seq<Seq<SpannerCommand>> Cases =
    [
        [Run("add a.bank -5; add z.bank 5"), Run("scan")],
        [Run("write a.judged first"), Run("read a.judged")],
        [Run("read a.judged; write z.judged first"), Run("read z.judged; write a.judged second")],
        [Run("write z.judged first"), Run("read z.judged"), new SpannerCommand.Split(Layout.NameOf(0), "k")],
    ];

    public static readonly ScenarioFamily Family = new(
        Name, Summary,
        [
            new ScenarioParameter("nodes", "nodes, each with a gateway", 3, 1, 9),
            Replicas, Ranges, Spares,
            new ScenarioParameter(
                "case", "1 transfer and audit, 2 write and read, 3 write skew, 4 write, read and split", 1, 1, Cases.Count),
            new ScenarioParameter("bound", "milliseconds that a clock is believed to be off at most", 4, 1, 250),
            new ScenarioParameter("skew", "how far clocks really are off, in bounds", 1, 0, 100),
            new ScenarioParameter("ticks", "how many bounds of time the checker explores", 3, 1, 100),
            new ScenarioParameter("timeouts", "how many timers the checker lets expire", 0, 0, 9),
        ],
        given => With(given))
    {
        Paper = "Corbett and others, Spanner: Google's Globally-Distributed Database, 2012",
        Load = LoadOf,
        Guarantee = _ => SpannerProperties.Guarantee,
        Promises = given =>
        [
            .. SafetyOf(LayoutOf(given)).Where(property => !IsTested(property, given)),
            SpannerProperties.Progress,
            .. EvidenceOfLoad(LayoutOf(given)).ExceptBy(GoalsOf(given).Select(goal => goal.Name), property => property.Name),
        ],
    };

    /// <summary>Makes one group's role.</summary>
    public delegate Replica MakeReplica(Layout layout, string group);

    public static Scenario Of(Layout layout, MakeReplica? make = null)
    {
        make ??= (_, group) => new Replica(layout, group, new TabletServer(layout, group));
        var roles = layout.Groups.ToMap(group => group, group => RoleBinding.Of(make(layout, group)))
            .Set(Gateway.RoleName, RoleBinding.Of(new Gateway(layout)));
        return new Scenario
        {
            Name = Name,
            Illustration = SpannerFigures.Illustration,
            Placements = [.. from node in layout.Nodes from role in roles select new Placement(new Address(node, role.Key), role.Value)],
            Operations = SpannerOperations.OfGateway,
            Observers = SpannerProperties.Observers,
            Properties = [.. SafetyOf(layout)],
            Highlights = SpannerFigures.HighlightOf,
        };
    }

    public static Scenario With(ScenarioArguments given, MakeReplica? make = null)
    {
        var (nodes, timeouts) = (NodeId.Range(given["nodes"]), given["timeouts"]);
        var layout = LayoutOf(given);
        if (given["case"] == Split && layout.Spares == 0)
        {
            throw new FormatException($"case={Split} splits a range, which needs a spare group: add spares=1.");
        }

        if (given["case"] == WriteSkew && given["ticks"] < TicksOfTwoCommits)
        {
            throw new FormatException($"case={WriteSkew} needs the time for two commit waits: add ticks={TicksOfTwoCommits}.");
        }

        var expired = new Observer<int>("timeouts", 0, (count, turn) =>
            turn.Input is Input.Expire(var timer) && !Replica.IsCommitWait(timer) ? Math.Min(count, timeouts) + 1 : count);
        var scenario = Of(layout, make);
        return scenario with
        {
            Workload =
            [
                .. Cases[given["case"] - 1].Select((command, i) =>
                    new PlannedOperation(Gateway.On(nodes[i % nodes.Count]), new Invoke(i + 1, command))),
            ],
            Observers = scenario.Observers.Add(expired),
            Properties = [.. scenario.Properties.Where(property => IsTested(property, given)), .. GoalsOf(given)],
            Network = new Network(OneCopy: true),
            Clocks = new PhysicalClocks(given["ticks"], Error: 1, given["skew"]) { Tick = TimeSpan.FromMilliseconds(given["bound"]) },
            Constraint = world => world.Observed(expired) <= timeouts,
            ValidEnd = ValidEnds.Anywhere,
        };
    }

    /// <summary>Short logs and a short memory, so that runs of a few seconds send snapshots and collect versions.</summary>
    private static Layout LayoutOf(ScenarioArguments given) =>
        new(NodeId.Range(given["nodes"]), Math.Min(given[Replicas.Name], given["nodes"]), given[Ranges.Name], given[Spares.Name])
        {
            KeepVersions = TimeSpan.FromSeconds(2),
            Raft = RaftOptions.Default with { CompactEntries = 100, KeepEntries = 20 },
        };

    /// <summary>A single group sends no votes.</summary>
    private static IEnumerable<Property> SafetyOf(Layout layout) =>
        SpannerProperties.All.Where(one => layout.Groups.Count > 1 || one.Name != SpannerProperties.VotesAreReplicated);

    /// <summary>Whether the checker's case can break a property. The others are judged only under the simulator's load.</summary>
    private static bool IsTested(Property property, ScenarioArguments given) => property.Name switch
    {
        TxProperties.MoneyIsConserved => given["case"] == Transfer,
        SpannerProperties.VotesAreReplicated => given["case"] is Transfer or WriteSkew && given[Ranges.Name] > 1,
        _ => true,
    };

    /// <summary>What the checker's case must bring about.</summary>
    private static Seq<Property> GoalsOf(ScenarioArguments given) => given["case"] switch
    {
        Transfer => [SpannerProperties.Commits, SpannerProperties.Audits],
        WriteSkew => [SpannerProperties.TwoCommit],
        Split => [SpannerProperties.Commits, SpannerProperties.Splits(LayoutOf(given))],
        _ => [SpannerProperties.Commits],
    };

    /// <summary>What only the simulator's load brings about.</summary>
    private static IEnumerable<Property> EvidenceOfLoad(Layout layout)
    {
        if (layout.Replicas > 1)
        {
            yield return SpannerProperties.FollowerReads;
        }

        if (layout.Spares > 0)
        {
            yield return SpannerProperties.Splits(layout);
        }

        if (layout.Nodes.Count > Replicas.Default)
        {
            yield return SpannerProperties.Moves(layout);
        }
    }

    private static SpannerCommand Run(string script) =>
        SpannerCommand.For(new TxCommand.Run(TxLevel.StrictSerializable, TxScript.Parse(script)));

    /// <summary>The load of the transactional store, with audits of the past, splits and moves. Some of those are refused.</summary>
    private static ClientLoad LoadOf(Scenario scenario)
    {
        var nodes = scenario.Nodes;
        var groups = scenario.Placements.Where(placed => placed.Role.StateType == typeof(ReplicaState))
            .Select(placed => placed.Address.Role).ToSet();
        return new ClientLoad(
            [.. nodes.Select(Gateway.On)], (dice, target, number) => new Invoke(number, Next(dice, $"{target.Node}-{number}")))
        {
            FirstNumber = scenario.Workload.Count + 1,
            Think = Wait.Millis(1, 200),
        };

        SpannerCommand Next(IChoices dice, string unique) => dice.Next(40) switch
        {
            0 => new SpannerCommand.Split(groups[dice.Next(groups.Count)], $"{"ckt"[dice.Next(3)]}"),
            1 when nodes.Count > Replicas.Default => new SpannerCommand.Move(groups[dice.Next(groups.Count)], Neighbours(dice)),
            2 or 3 => new SpannerCommand.ReadOnly([(Statement.Read)Bank.Audit], Ago: 1_000 * (1 + dice.Next(3_000))),
            _ => SpannerCommand.For(new TxCommand.Run(TxLevel.StrictSerializable, TxScenario.Mixed(dice.Next, unique))),
        };

        Set<NodeId> Neighbours(IChoices dice)
        {
            var count = dice.Next(3) == 0 ? nodes.Count - 1 : Replicas.Default;
            return Enumerable.Range(dice.Next(nodes.Count), count).Select(place => nodes[place % nodes.Count]).ToSet();
        }
    }
}
