using System.Globalization;
using System.Text.Json.Nodes;
using ActorLab.Core;

namespace ActorLab.Algorithms.TwoGenerals;

/// <summary>The two generals on n1 and n2 of a lab.</summary>
internal static class TwoGeneralsOnCluster
{
    public const int UsualAcks = 2;

    /// <summary>On real nodes, all of them must fit into the night.</summary>
    private const int MaxAcks = 20;

    public static OperationKind Operation { get; } = new(
        "attack", "Orders an attack at dawn, and shows what the commander does. Only status shows what his ally does.",
        [new("acks", $"how many acknowledgements follow the order; {UsualAcks} by default", 8, Optional: true) { Range = (0, MaxAcks) }],
        General.Commander.Role, Parse);

    public static ClusterForm Form => new(
        TwoGeneralsScenario.Name, TwoGeneralsScenario.Family.Summary,
        request => TwoGeneralsScenario.Of(new General(), request.Parameters.Find(TwoGeneralsScenario.ClaimsAgreement.Name) == 1))
    {
        FirstCommand = "two-generals attack --acks 2",
        Parameters = [TwoGeneralsScenario.ClaimsAgreement with { Default = 0 }],
        Operations = [Operation],
        Test = new TestForm { Nodes = 2, Promise = "It cannot promise Agreement. Its other properties hold under any faults." },
        Inspectors = Map.Of<string, Inspector>((General.Commander.Role, Inspect), (General.Ally.Role, Inspect)),
        Answer = reply => OperationAnswer.Ok(new JsonObject { ["reply"] = Describe(reply) }),
        Live = new LiveForm
        {
            Legend = "Each general shows the last messenger that reached him, and what he did at dawn.",
            Caption = state => DeedOf(((GeneralState)state).Disk),
            Describe = Describe,
            Rate = 1,
        },
    };

    private static Attack Parse(Map<string, string> given) =>
        int.TryParse(given.FindOr("acks", $"{UsualAcks}"), NumberStyles.None, CultureInfo.InvariantCulture, out var acks) && acks <= MaxAcks
            ? new Attack(acks)
            : throw new FormatException($"acks is a whole number from 0 to {MaxAcks}.");

    private static string? Describe(object value) => value switch
    {
        Attack attack => $"attack with {Counted.Of(attack.Acks, "acknowledgement")}",
        Battle battle => $"battle {battle.Number}: the commander {DeedOf(battle)}",
        _ => null,
    };

    private static Seq<Fact> Inspect(object state)
    {
        var battle = ((GeneralState)state).Disk;
        return
        [
            new("battle", battle.Number),
            new("heard", battle.Heard < 0 ? "nothing" : Camps.NameOf(battle.Heard)),
            new("at dawn", DeedOf(battle)),
        ];
    }

    private static string DeedOf(Battle battle) => battle switch
    {
        { IsOpen: true } => "undecided",
        { Attacks: true } => "attacks",
        _ => "stays in camp",
    };
}
