using ActorLab.Algorithms.AtomicCommit;
using ActorLab.Core;

namespace ActorLab.Algorithms.ThreePhase;

/// <summary>A site with accounts on each node. Timing is synchronous: a timeout expires only when no message is on its way.</summary>
public static class ThreePhaseScenario
{
    public const string Name = "three-phase";

    public static readonly ScenarioFamily Family = new(
        Name, "Three-phase commit: a crash blocks nobody, and a partition can split the decision.",
        [
            new ScenarioParameter("sites", "nodes with accounts", 3, 2, 9),
            new ScenarioParameter("transfers", "transfers that n1 coordinates, each from the last site to all others", 1, 0, 1_000),
            new ScenarioParameter("accounts", "accounts at each site; the transfers use the first", 1, 1, 3),
            new ScenarioParameter("funds", "the opening balance of each account; a transfer pays 10 to each receiver", 100, 0, 1_000_000),
            new ScenarioParameter("crashes", "how often a node may crash in an exploration; it may stay down", 1, 0, 9),
            new ScenarioParameter("drops", "messages that may be lost in an exploration, as in a partition", 0, 0, 1_000),
        ],
        given => With(given, options => new Site(options)))
    {
        Paper = "Skeen, Nonblocking Commit Protocols, 1981",
        Load = LoadOf,
    };

    private const int Amount = 10;

    /// <summary>For a cluster: a site and a teller on each node, and no workload.</summary>
    public static Scenario OnNodes(SiteOptions options) => ForCluster(Of(options, new Site(options)));

    internal static Scenario ForCluster(Scenario scenario)
    {
        var teller = RoleBinding.Of(new Teller(scenario.Nodes));
        return scenario with
        {
            Placements = [.. scenario.Placements, .. scenario.Nodes.Select(node => new Placement(new Address(node, Teller.RoleName), teller))],
            Operations = ThreePhaseOnCluster.Operations,
            Timing = Timing.Asynchronous, // Real timeouts wait for no message, and the verdict should show what that costs.
        };
    }

    internal static Scenario With(ScenarioArguments given, Func<SiteOptions, Site> site)
    {
        var nodes = NodeId.Range(given["sites"]);
        var options = new SiteOptions(nodes, TimeSpan.FromMilliseconds(100), given["accounts"], given["funds"]);
        var scenario = Of(options, site(options));
        var transfer = Transfer(nodes[^1], nodes.Remove(nodes[^1]), Amount);
        var canCommit = given["transfers"] > 0 && options.Funds >= Amount * transfer.To.Count;
        return scenario with
        {
            Workload = [.. Enumerable.Range(1, given["transfers"]).Select(number => new PlannedOperation(Site.At(nodes[0]), new Invoke(number, transfer)))],
            Faults = new FaultBudget(given["crashes"], given["drops"]),
            Properties =
            [
                .. scenario.Properties,
                .. canCommit ? Seq.Of(ThreePhaseProperties.AllCommit) : [],
                .. canCommit && given["crashes"] > 0 && nodes.Count > 2 ? ThreePhaseProperties.Backups : [],
            ],
        };
    }

    private static Scenario Of(SiteOptions options, Site site)
    {
        var properties = ThreePhaseProperties.For(options);
        return new Scenario
        {
            Name = Name,
            Illustration = ThreePhaseFigures.Illustration,
            Placements = [.. options.Sites.Select(node => new Placement(Site.At(node), RoleBinding.Of(site)))],
            Timing = Timing.SynchronousRounds,
            Observers = [ThreePhaseProperties.Transactions],
            Properties = properties,
            ValidEnd = ValidEnds.Fulfilling(properties),
            Fairness =
            [
                Fairness.EveryDelivery,
                Fairness.EveryOperation,
                Fairness.EveryTimer with { IsStrong = true }, // A timer is enabled only between rounds.
                new Fairness("a message to a node that stays down is lost", false, step => step.Kind == StepKind.Lost ? step : null),
            ],
            Highlights = ThreePhaseProperties.HighlightOf,
        };
    }

    private static CommitCommand.Transfer Transfer(NodeId from, IEnumerable<NodeId> to, int amount) =>
        new(new Account("a", from), [.. to.Select(node => new Account("a", node))], amount);

    /// <summary>Users at every site pay from any account to some of the others.</summary>
    private static ClientLoad LoadOf(Scenario scenario)
    {
        var nodes = scenario.Nodes;
        return new ClientLoad([.. nodes.Select(Site.At)], (random, _, number) =>
        {
            var from = nodes[random.Next(nodes.Count)];
            return new Invoke(number, Transfer(from, nodes.Remove(from).Skip(random.Next(nodes.Count - 1)), 1 + random.Next(4 * Amount)));
        })
        {
            FirstNumber = scenario.Workload.Count + 1,
            Think = Wait.Millis(20, 200),
        };
    }
}
