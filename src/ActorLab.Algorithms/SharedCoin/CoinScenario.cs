using ActorLab.Algorithms.Meetings;
using ActorLab.Core;

namespace ActorLab.Algorithms.SharedCoin;

/// <summary>One toss of the shared coin, and why it is shared.</summary>
internal static class CoinScenario
{
    public const string Name = "shared-coin";
    public const string CommonCoins = "Common Coins", CommonZero = "Common Zero";

    public static readonly ScenarioFamily Family = new(
        Name, "One toss of a shared coin: whatever the schedule, some local coins reach every process.",
        [
            new ScenarioParameter("processes", "how many processes", 4, 2, 9),
            new ScenarioParameter("t", "how many may crash; the coin is for processes > 3t", 1, 0, 4),
        ],
        given => With(given, (nodes, t) => new Coin(nodes, t)))
    {
        Paper = "Ben-Or, Another Advantage of Free Choice, 1983, with the shared coin of Wattenhofer's lectures at ETH Zurich",
    };

    private static readonly Coverage Result = new("result", world => Done(world).Count);

    public static Scenario With(ScenarioArguments given, Func<Set<NodeId>, int, Coin> coinOf)
    {
        var coin = coinOf(NodesOf(given), given["t"]);
        return new Scenario
        {
            Name = Name,
            Illustration = CoinFigures.Illustration,
            Placements = [.. coin.Nodes.Select(node => new Placement(MeetingForm.MemberAt(node), RoleBinding.Of(new Tosser(coin))))],
            Properties = PropertiesOf(coin.Nodes.Count, coin.T),
            Network = new Network(NoOpDeliversVanish: true),
            ValidEnd = world => world.Running<TosserState>().All(one => one.State.Toss is null or { Step: TossStep.Done }),
            Constraint = world => TakeTurns(world.Running<TosserState>().Select(one => one.State.Toss).OfType<Toss>().Select(ProgressOf)),
        };
    }

    /// <exception cref="FormatException">A process would wait for nobody but itself.</exception>
    public static Set<NodeId> NodesOf(ScenarioArguments given) => given["t"] <= given["processes"] - 2
        ? NodeId.Range(given["processes"])
        : throw new FormatException($"With t={given["t"]} no process would wait for another: use at most t={given["processes"] - 2}.");

    /// <summary>How far a toss is, and how many messages from others it holds for that step and for a later one.</summary>
    public static (int Step, int Heard, int Early) ProgressOf(Toss toss) => toss.Step switch
    {
        TossStep.Begin => (0, 0, toss.Coins.Count + toss.Senders.Count),
        TossStep.Coins => (1, toss.Coins.Count - 1, toss.Senders.Count),
        TossStep.Sets => (2, toss.Senders.Count - 1, 0),
        _ => (3, 0, 0),
    };

    /// <summary>
    /// Bounds an exploration: only the first of the slowest processes listens, and only to the messages of its step. That still tries
    /// every choice of n - t messages, but leaves out runs in which a process has gathered more than those before it reaches a step.
    /// </summary>
    public static bool TakeTurns(IEnumerable<(int Step, int Heard, int Early)> processes)
    {
        var all = processes.ToList();
        var slowest = all.Select(one => one.Step).DefaultIfEmpty().Min();
        var listener = all.FindIndex(one => one.Step == slowest);
        return all.Index().All(one => one.Item.Early == 0 && (one.Index == listener || one.Item.Heard == 0)
            && (one.Index < listener || one.Item.Step == slowest));
    }

    private static Seq<Property> PropertiesOf(int processes, int t) =>
    [
        new Property.Always(
            CommonCoins, "At least t + 1 local coins are seen by every process that finishes.",
            world => Done(world) is var done && (done.Count == 0 || SeenByAll(done).Count > t))
        {
            Covers = Result,
            Assumes = [.. Premise.CrashFaults, Premises.EnoughNodes(processes, 3, t)],
            Explain = world => string.Join(" and ", Done(world).Select(one => $"{one.Node} saw the coins of {one.Toss.Seen.Keys.ToSet()}")),
        },
        new Property.Always(CommonZero, "A process gets 0 exactly if it has seen a local coin that is 0.", world => Misled(world) is null)
        {
            Covers = Result,
            Assumes = Premise.CrashFaults,
            Explain = Misled,
        },
        AllGet(0),
        AllGet(1),
    ];

    private static Property.Sometimes AllGet(int side) => new(
        $"All Get {side}", $"There is a run in which every process gets {side}.",
        world => world.All<TosserState>().All(one => one.State.Toss?.Side == side));

    private static List<(NodeId Node, Toss Toss)> Done(IWorld world) =>
        [.. world.All<TosserState>().Where(one => one.State.Toss?.Side is not null).Select(one => (one.Address.Node, one.State.Toss!))];

    private static Set<NodeId> SeenByAll(List<(NodeId Node, Toss Toss)> done) =>
        done.Select(one => one.Toss.Seen.Keys.ToSet()).Aggregate((common, seen) => common.Intersect(seen));

    private static string? Misled(IWorld world) => Done(world).Where(one => one.Toss.Side != one.Toss.Seen.Values.Min())
        .Select(one => $"{one.Node} gets {one.Toss.Side}, although it has seen {one.Toss.Seen}").FirstOrDefault();
}
