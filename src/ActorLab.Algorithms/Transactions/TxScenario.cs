using ActorLab.Algorithms.AtomicCommit;
using ActorLab.Core;
using ActorLab.Core.Entities;

namespace ActorLab.Algorithms.Transactions;

/// <summary>A coordinator on each node, and the ranges as entities.</summary>
public static class TxScenario
{
    public const string Name = "tx";
    public const string Summary = "A transactional store with versions and six isolation levels, on sharded entities.";

    private const int LostUpdate = 2, Transfer = 3, TwoWritesAndARead = 5, TwoWrites = 6;

    /// <summary>The transactions that the checker interleaves. The keys that begin with a and z are in different ranges.</summary>
    private static readonly Seq<Seq<string>> Cases =
    [
        ["read a.judged; write z.judged first", "read z.judged; write a.judged second"],
        ["read a.judged; write a.judged first", "read a.judged; write a.judged second"],
        ["add a.bank -5; add z.bank 5", "scan"],
        ["write a.judged first", "read a.judged"],
        ["write a.judged first", "read a.judged", "write a.judged second"],
        ["write a.judged first", "write a.judged second"],
    ];

    public static readonly ScenarioFamily Family = new(
        Name, Summary,
        [
            new ScenarioParameter("level", "1 read uncommitted, 2 read committed, 3 snapshot isolation, 4 serializable, 5 strict serializable", 4, 1, 5),
            new ScenarioParameter("case", "1 write skew, 2 lost update, 3 transfer and audit, 4 write and read, 5 two writes and a read, 6 two writes", 1, 1, Cases.Count),
            new ScenarioParameter("nodes", "nodes, each with a coordinator and a region", 1, 1, 9),
            new ScenarioParameter("ranges", "ranges that the keys are divided into", 2, 1, 8),
            new ScenarioParameter("moves", "moves of the first range that users ask for", 0, 0, 9),
            new ScenarioParameter("timeouts", "how many timers the checker lets expire", 0, 0, 9),
            new ScenarioParameter("skew", "at level 5, how far clocks are off in units of 20 ms; the store assumes 1", 1, 0, 100),
        ],
        given => With(given))
    {
        Paper = "Berenson et al., A Critique of ANSI SQL Isolation Levels, 1995; Wang et al., the serial safety net, 2017; Corbett et al., Spanner, 2012",
        Load = LoadOf,
        Guarantee = given => TxProperties.GuaranteeOf((TxLevel)given["level"]),
        Promises = given => [.. PromisedBy(given).Where(property => !IsTested(property, given)), TxProperties.Progress],
    };

    /// <summary>For the cluster: the same coordinators and ranges, placed by Akka, and the bank.</summary>
    public static Scenario Sharded(Set<NodeId> nodes, int ranges)
    {
        var scenario = Coordinators(nodes, new TxCoordinator(KeySpan.Split(ranges))).WithShardedEntities(KeyRange.Kind, new KeyRange(nodes));
        return TxProperties.JudgingAll(scenario) with
        {
            Placements = [.. scenario.Placements, .. nodes.Select(node => new Placement(new Address(node, Bank.RoleName), RoleBinding.Of(new Bank(nodes))))],
            Operations = TxOperations.All,
        };
    }

    internal static Scenario With(ScenarioArguments given, Func<Map<string, KeySpan>, TxCoordinator>? coordinator = null, Func<Set<NodeId>, KeyRange>? range = null)
    {
        var (nodes, ranges, level, timeouts) = (NodeId.Range(given["nodes"]), KeySpan.Split(given["ranges"]), (TxLevel)given["level"], given["timeouts"]);
        var expired = new Observer<int>("timeouts", 0, (count, turn) =>
            turn.Input is Input.Expire(var timer) && !timer.Name.StartsWith(TxCoordinator.CommitWait, StringComparison.Ordinal) ? Math.Min(count, timeouts) + 1 : count);
        var mustWait = given["case"] == LostUpdate || level >= TxLevel.Serializable;
        return Coordinators(nodes, coordinator?.Invoke(ranges) ?? new(ranges)).WithEntities(KeyRange.Kind, range?.Invoke(nodes) ?? new(nodes), nodes[0]) with
        {
            Workload =
            [
                .. Cases[given["case"] - 1].Select((script, i) => Planned(i, CommitPlaces.CoordinatorRole, new TxCommand.Run(level, TxScript.Parse(script)))),
                .. Enumerable.Range(1, given["moves"]).Select(i => Planned(i, KeyRange.Kind.RegionRole, new MoveHere(ranges.Keys.First()))),
            ],
            Observers = [TxProperties.Ledger, expired],
            Properties =
            [
                .. PromisedBy(given).Where(property => IsTested(property, given)),
                TxProperties.Commits,
                .. mustWait ? [TxProperties.Waits] : Seq<Property>.Empty,
            ],
            Network = new Network(OneCopy: true),
            Clocks = level == TxLevel.StrictSerializable ? new PhysicalClocks(Ticks: 6, Error: 1, Off: given["skew"]) { Tick = TimeSpan.FromMilliseconds(20) } : null,
            Constraint = world => world.Observed(expired) <= timeouts,
            ValidEnd = ValidEnds.Fulfilling([TxProperties.Progress]),
        };

        PlannedOperation Planned(int i, string role, object command) => new(new Address(nodes[i % nodes.Count], role), new Invoke(i + 1, command));
    }

    /// <summary>A transfer, an audit, or a transaction for the judge that reads two keys and writes one. There are few keys, so that they collide.</summary>
    internal static Seq<Statement> Mixed(Func<int, int> dice, string unique)
    {
        const string letters = "akz";
        var first = dice(letters.Length);
        var (one, other, judged) = (letters[first], letters[(first + 1 + dice(letters.Length - 1)) % letters.Length], TxProperties.JudgedSuffix);
        return dice(5) switch
        {
            0 => Bank.Transfer(Bank.Accounts[one - 'a'], Bank.Accounts[other - 'a'], 1 + dice(9)),
            1 => [Bank.Audit],
            2 => TxScript.Parse($"read {one}{judged}; read {other}{judged}"),
            _ => TxScript.Parse($"read {one}{judged}; read {other}{judged}; write {one}{judged} {unique}"),
        };
    }

    private static IEnumerable<Property> PromisedBy(ScenarioArguments given) => TxProperties.PromisedAt((TxLevel)given["level"]);

    /// <summary>Whether the checker's case can break a property. The others are judged only under the simulator's load.</summary>
    private static bool IsTested(Property property, ScenarioArguments given) => property.Name switch
    {
        TxProperties.MoneyIsConserved => given["case"] == Transfer,
        TxProperties.NoDirtyReads or TxProperties.SnapshotReads => given["case"] != TwoWrites,
        TxProperties.FirstCommitterWins => given["case"] is LostUpdate or TwoWritesAndARead or TwoWrites,
        _ => true,
    };

    private static Scenario Coordinators(Set<NodeId> nodes, TxCoordinator coordinator) => new()
    {
        Name = Name,
        Illustration = TxFigures.Illustration,
        Placements = [.. nodes.Select(node => new Placement(new Address(node, CommitPlaces.CoordinatorRole), RoleBinding.Of(coordinator)))],
        Observers = [TxProperties.Ledger],
        Properties = TxProperties.All,
        Highlights = turn => turn is { Before: TxState before, After: TxState after } && after.Disk.Stamps.Count > before.Disk.Stamps.Count
            ? Highlight.Decision($"commits {after.Disk.Stamps.Keys.First(id => !before.Disk.Stamps.ContainsKey(id))}")
            : null,
    };

    private static ClientLoad LoadOf(Scenario scenario)
    {
        var level = scenario.Workload is [{ Message: Invoke { Command: TxCommand.Run first } }, ..] ? first.Level : TxLevel.Serializable;
        return new ClientLoad(
            [.. scenario.Placements.Select(placed => placed.Address).Where(address => address.Role == CommitPlaces.CoordinatorRole)],
            (dice, target, number) => new Invoke(number, new TxCommand.Run(level, Mixed(dice.Next, $"{target.Node}-{number}"))))
        {
            FirstNumber = scenario.Workload.Count + 1,
            Think = Wait.Millis(1, 100),
        };
    }
}
