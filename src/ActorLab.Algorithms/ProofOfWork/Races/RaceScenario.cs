using ActorLab.Core;
using ActorLab.Core.Figures;
using static System.FormattableString;

namespace ActorLab.Algorithms.Nakamoto;

/// <summary>An attacker against honest miners. One run is one race.</summary>
public static class RaceScenario
{
    public const string Name = "race";
    public const string LongerBranchWins = "Longer Branch Wins";

    private static readonly ScenarioParameter Share = new("share", "the attacker's percentage of the hash power", 30, 1, 99);

    private static readonly Property Ends = new Property.Temporal(
        "The Race Ends", "Unless a message is lost or a node crashes, the race has a result.",
        new Formula.Eventually(new Formula.Now("there is a result", world => ResultOf(world) is not null)))
    {
        Covers = Coverage.Waiting,
        Assumes = [.. Premise.CrashFaults, Premise.ReliableNetwork],
    };

    public static ScenarioFamily DoubleSpending { get; } = new(
        "double-spend", "An attacker pays, mines in secret, and tries to take the payment back.",
        [
            Share,
            new("confirmations", "blocks that the seller waits for", 2, 0, 100),
            new("blocks", "the attacker gives up after this many blocks; 0 for 10, or for 5000 with a check", 0, 0, Attack.LongestRace),
            new("within", "check that the odds are within this many percentage points of the formula; 0 for no check", 0, 0, 50),
        ],
        given => DoubleSpendWith(given, setup => new Miner(setup)))
    {
        Paper = "Nakamoto, Bitcoin: A Peer-to-Peer Electronic Cash System, 2008, section 11",
        Promises = _ => [Ends],
    };

    public static ScenarioFamily Selfish { get; } = new(
        "selfish-mining", "A pool withholds its blocks to earn more than its share.",
        [
            Share,
            new("gamma", "the percentage of the honest power that follows the pool in a tie", 50, 0, 100),
            new("blocks", "the length of a race; 0 for 5, or for 200 with a check", 0, 0, Attack.LongestRace),
            ScenarioParameter.Switch("pays", "check that the pool earns at least its share"),
        ],
        SelfishWith)
    {
        Paper = "Eyal and Sirer, Majority Is Not Enough: Bitcoin Mining Is Vulnerable, 2014",
        Promises = _ => [Ends],
    };

    /// <summary>Three racers that wait for an <see cref="Attack"/> at <see cref="Racer.Start"/>.</summary>
    public static Scenario Build() => Build(setup => new Miner(setup));

    internal static Scenario BuildForCluster() => Build(setup => new Miner(setup), drawsNonces: true);

    public static RaceResult? ResultOf(IWorld world) => ((RacerState)world.StateAt(Racer.Start)).Last;

    internal static Scenario DoubleSpendWith(ScenarioArguments given, Func<MinerSetup, Miner> miner)
    {
        var attack = new DoubleSpend(given[Share.Name], given["confirmations"], LengthOf(given, given.IsOn("within") ? Attack.LongestRace : 10));
        var (scenario, exact, margin) = (Build(miner), Odds.Exact(attack.Share / 100.0, attack.Confirmations), given["within"] / 100.0);
        Limit[] limits = margin == 0 ? [] : [Limit.AtLeast(exact - margin), Limit.AtMost(exact + margin)];
        return Asking(scenario, attack,
        [
            .. scenario.Properties,
            new Property.Sometimes("A Payment Is Reversed", "The seller loses a payment that had its confirmations.", IsReversed),
            .. limits.Where(limit => limit.Value is > 0 and < 1).Select(limit => new Property.Frequency(
                limit.IsUpper ? "Not More Often" : "Not Less Often",
                Invariant($"The payment is reversed in at {(limit.IsUpper ? "most" : "least")} {limit.Value:P1} of races."), IsReversed, limit)),
        ]);

        static bool IsReversed(IWorld world) => ResultOf(world) is { IsReversed: true };
    }

    private static Scenario SelfishWith(ScenarioArguments given)
    {
        var attack = new SelfishMine(given[Share.Name], given["gamma"], LengthOf(given, given.IsOn("pays") ? 200 : 5));
        var wasted = new Property.Sometimes(
            "Honest Work Is Wasted", "The pool owns the whole chain although others found blocks.",
            world => ResultOf(world) is { } result && result.Won == result.Height && result.Mined > result.Height);
        var pays = new Property.Mean(
            "Selfishness Pays", $"On average the pool owns at least {attack.Share} % of the chain.",
            world => ResultOf(world) is { } result ? (double)result.Won / result.Height : null, 1, Limit.AtLeast(attack.Share / 100.0));
        return Asking(Build(), attack, given.IsOn("pays") ? [pays] : [wasted]);
    }

    /// <summary>The checker needs short races, and the formulas speak of long ones.</summary>
    private static int LengthOf(ScenarioArguments given, int usual) => given["blocks"] > 0 ? given["blocks"] : usual;

    private static Scenario Asking(Scenario scenario, Attack attack, Seq<Property> properties) => scenario with
    {
        Name = attack is DoubleSpend ? DoubleSpending.Name : Selfish.Name,
        Workload = [new PlannedOperation(Racer.Start, new Invoke(1, attack))],
        Properties = properties,
        ValidEnd = world => ResultOf(world) is not null,
    };

    private static Scenario Build(Func<MinerSetup, Miner> miner, bool drawsNonces = false)
    {
        // The draw stands for the hash power, so the target is easy and never adapts.
        var difficulty = ChainScenario.Easy with { Easiest = Difficulty.BitsFor(2), Period = int.MaxValue };
        var miners = new ChainScenario(Racer.Nodes, difficulty) { IsAuto = false, NewMiner = miner };
        return new Scenario
        {
            Name = Name,
            Illustration = new() { Facts = FactsOf, Card = CardOf, Label = LabelOf, Figures = RaceFigures.Draw },
            Placements =
            [
                .. Racer.Nodes.Select(node =>
                    Placement.Of($"{node}/{Racer.RoleName}", new Racer(miners.MinerOn(node)) { DrawsNonces = drawsNonces })),
            ],
            Operations = RaceOnCluster.Operations,
            Properties =
            [
                new Property.Always(
                    LongerBranchWins, "The seller loses the payment exactly if the attacker had a longer branch after the wait.",
                    world => ResultOf(world) is not { Attack: DoubleSpend attack } result || result.IsReversed == (result.Outrun >= attack.Confirmations))
                {
                    Covers = Coverage.When("finished race to spend twice", world => ResultOf(world) is { Attack: DoubleSpend }),
                    Assumes = [.. Premise.CrashFaults, Premise.ReliableNetwork],
                },
            ],
        };
    }

    private static ActorCard? CardOf(object state) => state switch
    {
        RacerState racer when racer.Races.Values.LastOrDefault() is { } lane =>
            new(("blocks in its chain", $"{lane.Miner.Tree.Head.Height}"), ("kept secret", $"{lane.Secret.Withheld.Count}"))
            {
                Face = new Box($"#{lane.Miner.Tree.Head.Height}", lane.Secret.Withheld.IsEmpty ? Ink.Blue : Ink.Pink),
                Queue = [.. lane.Secret.Withheld.Select(block => new Box($"#{block.Height}", Ink.Pink))],
            },
        RacerState { Last: { Attack: DoubleSpend } last } => new(("the payment", last.IsReversed ? "is undone" : "stands"))
        {
            Face = last.IsReversed ? new Box("undone", Ink.Pink) : new Box("paid", Ink.Blue),
        },
        RacerState { Last: { } last } => new(("its blocks", $"{last.Won} of {last.Height}")),
        _ => new(),
    };

    private static string? LabelOf(object message) => message switch
    {
        Baton { Mail.IsEmpty: false } => "news of the chain",
        Baton { Result: null } => "you find the next block",
        Baton => "the race is over",
        _ => null,
    };

    private static IEnumerable<string?> FactsOf(object state) => state switch
    {
        RacerState racer => [$"takes part in {Counted.Of(racer.Races.Count, "race")}"],
        _ => [],
    };
}
