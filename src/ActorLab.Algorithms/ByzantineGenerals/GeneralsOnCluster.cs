using System.Text.Json.Nodes;
using ActorLab.Core;

namespace ActorLab.Algorithms.ByzantineGenerals;

/// <summary>Byzantine generals on the cluster: a camp on each node, whose general commands when its node is asked.</summary>
internal static class GeneralsOnCluster
{
    private const string Name = "generals";

    private static readonly ScenarioParameter Round = new("round", "the length of a round in milliseconds", (int)CampScenario.DefaultRound.TotalMilliseconds, 20, 1_000);

    public static ClusterForm Form { get; } = new(
        Name,
        "Byzantine generals: one gives an order, some betray it, and what the loyal ones do is checked (IC1 and IC2).",
        request => CampProperties.Counting(CampScenario.OnNodes(request.Nodes.Count, RoundOf(request))) with { Name = Name })
    {
        Live = GeneralsLive.Form,
        FirstCommand = "generals order attack --traitors n3:two-faced",
        Test = new TestForm
        {
            Nodes = 4,
            Load = LoadOf,
            Promise = "It needs every message to arrive within its round. A battle in which one did not is left out.",
        },
        Parameters = [Round],
        Operations = GeneralsOperations.For([]),
        Inspectors = Map.Of<string, Inspector>((Council.Role, Inspect)),
        Reads = command => command is GeneralsCommand.Last,
        Answer = reply => OperationAnswer.Ok(Body((BattleReport)reply)),
        Show = BattleShow.Show,
        Listings = [BattleShow.Strategies],
    };

    /// <summary>Orders of every general, each with one two-faced traitor.</summary>
    private static ClientLoad LoadOf(Scenario scenario) => new([.. scenario.Placements.Select(placed => placed.Address)], (dice, _, number) =>
    {
        var given = Map.Of(("order", dice.Next(2) == 0 ? "attack" : "retreat"), ("traitors", $"{scenario.Nodes[dice.Next(scenario.Nodes.Count)]}:two-faced"));
        return new Invoke(number, scenario.Operations.First(kind => kind.Name == "order").Build(given));
    })
    {
        Think = Wait.Millis(1_000, 3_000),
    };

    private static TimeSpan RoundOf(ScenarioRequest request) =>
        TimeSpan.FromMilliseconds(request.Parameters.FindOr(Round.Name, Round.Default));

    private static Seq<Fact> Inspect(object state) => state is CampState camp
        ?
        [
            new("commanded", camp.Disk.Commanded),
            new("in battle", camp.Battles.Values.Count(battle => !battle.IsOver)),
            new("last", camp.Last is { } last ? $"{last.Battle}: IC1 {Text(last.Ic1)}, IC2 {Text(last.Ic2)}" : "none"),
        ]
        : [];

    private static JsonObject Body(BattleReport report) => new()
    {
        ["battle"] = report.Battle.ToString(),
        ["commander"] = report.Plan.Commander.Name,
        ["order"] = report.Plan.Order,
        ["algorithm"] = $"{(report.Plan.IsSigned ? "SM" : "OM")}({report.Plan.M})",
        ["generals"] = new JsonArray([.. report.Plan.Generals.Select(general => Body(general, report))]),
        ["messages"] = report.Generals.Values.Sum(general => general.Sent.Values.Sum()),
        ["violations"] = new JsonArray([.. report.Violations.Select(sentence => (JsonNode)sentence)]),
        ["ic1"] = Text(report.Ic1),
        ["ic2"] = Text(report.Ic2),
        ["promise"] = report.Plan.Promise,
    };

    private static JsonObject Body(NodeId general, BattleReport report)
    {
        var body = new JsonObject
        {
            ["general"] = general.Name,
            ["part"] = report.Plan.Traitors.Find(general)?.ToString() ?? "loyal",
        };
        if (report.Generals.Find(general) is { } account)
        {
            body["received"] = new JsonArray([.. account.Received.Select(received => new JsonObject
            {
                ["order"] = received.Order,
                ["path"] = received.Path.ToString(),
                ["round"] = received.Round,
            })]);
            body["decision"] = account.Decision;
            body["late"] = account.Late.Count;
            body["refused"] = account.Refused;
            body["sent"] = account.Sent.Values.Sum();
        }

        return body;
    }

    private static string Text(BattleVerdict verdict) => verdict.ToString().ToLowerInvariant();
}
