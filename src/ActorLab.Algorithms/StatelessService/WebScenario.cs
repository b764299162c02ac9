using System.Globalization;
using ActorLab.Core;

namespace ActorLab.Algorithms.Web;

/// <summary>A balancer and a server on each node.</summary>
public static class WebScenario
{
    public const string Name = "web";

    public const string OneRetryAtMost = "One Retry At Most";

    public const string AnswersAreRight = "Answers Are Right";

    public const string EveryRequestIsAnswered = "Every Request Is Answered";

    internal static readonly ScenarioParameter Timeout = new("timeout", "milliseconds after which a balancer gives up on a server", 500, 10, 2_000);

    internal static readonly OperationKind FactorKind = new(
        "factor", "Splits a number into primes, on any node that answers.",
        [new("number", "what to split", 20, Example: "360") { Range = (2, WebServer.MaxNumber) }, Balanced.Request, Balanced.Retry], Balancer.RoleName, CommandOf)
    {
        IsBalanced = true,
    };

    internal static readonly Observer<string> WrongAnswer = new("wrong answer", "", (seen, turn) => turn.Effects.OfType<Effect.Report>()
        .Select(report => (report.Event as HistoryEvent.Completed)?.Reply).OfType<WebReply>()
        .Where(reply => reply.Factors.Aggregate(1L, (product, factor) => product * factor) != reply.Number)
        .Select(reply => $"a user was told that {reply}").FirstOrDefault(seen));

    private static readonly Property Progress = new Property.Temporal(
        EveryRequestIsAnswered, "A balancer that stays up answers every request.",
        Formula.AlwaysEventually(new Formula.Now("nobody waits", world => !Open(world).Any())))
    {
        Covers = Coverage.Waiting,
        Assumes = Premise.CrashFaults,
    };

    public static readonly ScenarioFamily Family = new(
        Name, "A stateless service behind a balancer: a node that dies costs one retry.",
        [
            new ScenarioParameter("nodes", "nodes, each with a balancer and a server", 3, 2, 9),
            new ScenarioParameter("requests", "requests to the first balancer in an exploration", 2, 1, 100),
            new ScenarioParameter("crashes", "how often a node may crash in an exploration", 1, 0, 9),
            Timeout,
        ],
        given => With(given, (nodes, timeout) => new Balancer(nodes, timeout)))
    {
        Paper = "Fielding, Architectural Styles and the Design of Network-based Software Architectures, 2000",
        Load = scenario => new ClientLoad([.. scenario.Nodes.Select(Balancer.At)], (dice, _, number) => new Invoke(number, new Factor(2 + dice.Next(1_000))))
        {
            FirstNumber = scenario.Workload.Count + 1,
        },
        Promises = _ => [Progress],
    };

    public static Scenario Of(Set<NodeId> nodes, Balancer balancer) => new()
    {
        Name = Name,
        Placements =
        [
            .. nodes.Select(node => new Placement(Balancer.At(node), RoleBinding.Of(balancer))),
            .. nodes.Select(node => new Placement(WebServer.At(node), RoleBinding.Of(new WebServer()))),
        ],
        Operations = [FactorKind],
        Illustration = WebFigures.Illustration,
        Observers = [WrongAnswer],
        Properties =
        [
            new Property.Always(OneRetryAtMost, "A balancer tries no request more than twice.", world => Open(world).All(open => open.Retries <= 1))
            {
                Covers = Coverage.When("retry", world => Open(world).Any(open => open.Retries > 0)),
                Assumes = Premise.CrashFaults,
            },
            new Property.Always(AnswersAreRight, "The factors multiply to the number that the user gave.", world => world.Observed(WrongAnswer).Length == 0)
            {
                Covers = Coverage.Answers,
                Assumes = Premise.CrashFaults,
            },
            new Property.Sometimes("A Request Is Retried", "A server does not answer in time.", world => Open(world).Any(open => open.Retries > 0)),
        ],
        ValidEnd = ValidEnds.Fulfilling([Progress]),
    };

    internal static Scenario With(ScenarioArguments given, Func<Set<NodeId>, TimeSpan, Balancer> balancer)
    {
        var nodes = NodeId.Range(given["nodes"]);
        return Of(nodes, balancer(nodes, TimeSpan.FromMilliseconds(given[Timeout.Name]))) with
        {
            Workload = [.. Enumerable.Range(1, given["requests"]).Select(i => new PlannedOperation(Balancer.At(nodes[0]), new Invoke(i, new Factor(6 * i))))],
            Faults = new FaultBudget(given["crashes"]),
            Network = new Network(OneCopy: true),
        };
    }

    private static IEnumerable<Forwarded> Open(IWorld world) => world.Running<BalancerState>().SelectMany(one => one.State.Open.Values);

    private static Factor CommandOf(Map<string, string> given) =>
        int.TryParse(given.Find("number"), CultureInfo.InvariantCulture, out var number) && number is >= 2 and <= WebServer.MaxNumber
            ? new Factor(number, Balanced.RequestOf(given), Balanced.IsRetry(given))
            : throw new FormatException($"number must be a whole number from 2 to {WebServer.MaxNumber}, not \"{given.Find("number")}\".");
}
