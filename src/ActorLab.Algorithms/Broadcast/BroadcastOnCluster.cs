using System.Text.Json.Nodes;
using ActorLab.Core;

namespace ActorLab.Algorithms.Broadcast;

/// <summary>One rung of the ladder on all nodes of a lab.</summary>
internal static class BroadcastOnCluster
{
    private const int MaxListed = 8;

    public static OperationKind Operation { get; } = new(
        "send", "Broadcasts a message. Status shows who has delivered it.", [new("text", "the message", 64, Example: "hello")],
        BestEffortBroadcast.Role,
        given => given.FindOr("text", "") is var text && !string.IsNullOrWhiteSpace(text)
            ? new Send(text)
            : throw new FormatException("Give a message to send, such as hello."));

    public static ClusterForm Form => new(BroadcastScenario.Name, BroadcastScenario.Family.Summary, Build)
    {
        FirstCommand = "broadcasts send hello",
        Parameters = Parameters,
        Operations = [Operation],
        Inspectors = Map.Of<string, Inspector>((BestEffortBroadcast.Role, state => Inspect(((BroadcastState)state).Disk))),
        Answer = reply => OperationAnswer.Ok(new JsonObject { ["reply"] = $"broadcast as {reply}" }),
        Live = new LiveForm
        {
            Legend = "Messages in the order of their delivery, with a colour for each origin. Dashed ones are held back.",
            Rows = state => RowsOf(((BroadcastState)state).Disk),
            Describe = value => value is Send send ? $"send {send.Text}" : null,
            Rate = 2,
        },
    };

    private static Seq<ScenarioParameter> Parameters => [BroadcastScenario.RungUsed, BroadcastScenario.RungClaimed];

    private static Scenario Build(ScenarioRequest request)
    {
        var (nodes, given) = (request.Nodes.ToSet(), new ScenarioArguments(BroadcastScenario.Name, Parameters, request.Parameters));
        return BroadcastScenario.Of(nodes, BroadcastScenario.ProcessOf((Rung)given[BroadcastScenario.RungUsed.Name], nodes), given);
    }

    private static Seq<Fact> Inspect(BroadcastDisk disk) =>
    [
        new("delivered", disk.Delivered),
        new("latest", ListOf(disk.Recent)),
        new("held back", ListOf(disk.HeldBack)),
        new("unconfirmed", disk.Owed.Values.Sum(owed => owed.Count)),
    ];

    private static string ListOf(IEnumerable<Packet> packets) =>
        string.Join(' ', packets.TakeLast(MaxListed).Select(BroadcastFigures.TextOf).DefaultIfEmpty("none"));

    private static Seq<StateRow> RowsOf(BroadcastDisk disk)
    {
        var first = disk.Delivered - disk.Recent.Count + 1;
        return
        [
            StateRow.Tail("delivered", first, disk.Delivered, place => CellOf(disk.Recent[(int)place - first])),
            new("held back", [.. disk.HeldBack.Take(MaxListed).Select(packet => CellOf(packet) with { IsPending = true })]),
        ];

        static StateCell CellOf(Packet packet) => new(BroadcastFigures.TextOf(packet), packet.Id.Origin.Name[^1], Detail: $"{packet}")
        {
            Label = $"{BroadcastFigures.TextOf(packet)}\nfrom {packet.Id.Origin}",
        };
    }
}
