using System.Text.Json.Nodes;
using ActorLab.Algorithms.Blocks;
using ActorLab.Core;

namespace ActorLab.Algorithms.Nakamoto;

/// <summary>The palette <c>race</c>, and how a race and its result travel over HTTP.</summary>
public static class RaceOnCluster
{
    private static readonly OperationParameter Share = NumberParameter.Required("share", "the attacker's percentage of the hash power", 1, 99, 30);
    private static readonly OperationParameter Confirmations = NumberParameter.Optional("confirmations", "what the seller waits for; 6 if left out", 0, 100);
    private static readonly OperationParameter Gamma = NumberParameter.Optional("gamma", "the percentage of honest power that follows the pool in a tie", 0, 100);
    private static readonly OperationParameter Length = NumberParameter.Optional("blocks", "when the race ends at the latest; 1000 if left out", 2, Attack.LongestRace);

    private static readonly OperationKind Spend = new(
        "double-spend", "Pays bob, mines in secret, and tries to take the payment back.", [Share, Confirmations, Length], Racer.RoleName,
        given => new DoubleSpend(Share.In(given), Confirmations.In(given, 6), Length.In(given, 1000)));

    private static readonly OperationKind Withhold = new(
        "selfish", "Mines selfishly, and counts the pool's blocks in the chain.", [Share, Gamma, Length], Racer.RoleName,
        given => new SelfishMine(Share.In(given), Gamma.In(given, 0), Length.In(given, 1000)));

    internal static Seq<OperationKind> Operations { get; } = [.. Seq.Of(Spend, Withhold).Select(kind => kind with { Limit = TimeSpan.FromSeconds(60) })];

    internal static ClusterForm Form { get; } = new(RaceScenario.Name, "Proof of work: n1 races the honest miners n2 and n3.", _ => RaceScenario.BuildForCluster())
    {
        Live = new LiveForm
        {
            Describe = value => value switch
            {
                DoubleSpend race => $"{race.Share} % against {Counted.Of(race.Confirmations, "confirmation")}",
                SelfishMine race => $"{race.Share} % mine selfishly",
                _ => null,
            },
        },
        FirstCommand = "race double-spend 30",
        Test = new TestForm
        {
            Load = _ => new ClientLoad([new Address(new NodeId("n1"), Racer.RoleName)], (_, _, number) => new Invoke(number, new DoubleSpend(30, 2, 20))),
        },
        IsDurable = false,
        Operations = Operations,
        Inspectors = Map.Of<string, Inspector>((Racer.RoleName, state => Inspect((RacerState)state))),
        Answer = reply => Answer((RaceResult)reply),
    };

    public static (string Operation, Map<string, int> Arguments) CallOf(Attack attack)
    {
        var shared = Map.Of((Share.Name, attack.Share), (Length.Name, attack.MaxBlocks));
        return attack is DoubleSpend spend
            ? (Spend.Name, shared.Set(Confirmations.Name, spend.Confirmations))
            : (Withhold.Name, shared.Set(Gamma.Name, attack.Followers));
    }

    public static RaceResult ResultOf(Attack attack, JsonNode answer) =>
        new(attack, (int)answer["mined"]!, (int)answer["outrun"]!, (int)answer["height"]!, (int)answer["won"]!, (bool)answer["reversed"]!);

    private static OperationAnswer Answer(RaceResult result) => OperationAnswer.Ok(new JsonObject
    {
        ["reply"] = result.ToString(),
        ["mined"] = result.Mined,
        ["outrun"] = result.Outrun,
        ["height"] = result.Height,
        ["won"] = result.Won,
        ["reversed"] = result.IsReversed,
    });

    private static Seq<Fact> Inspect(RacerState state) => [new("races under way", state.Races.Count), new("last result", state.Last?.ToString())];
}
