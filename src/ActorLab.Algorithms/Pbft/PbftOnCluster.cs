using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;

namespace ActorLab.Algorithms.Pbft;

/// <summary>PBFT on the console, over HTTP and on the live page.</summary>
internal static class PbftOnCluster
{
    private static readonly Seq<ScenarioParameter> Parameters = [ScenarioParameter.Nodes("nodes", "the nodes that take part"), .. PbftScenario.Protocol];
    private static readonly Seq<string> Numbers = ["view", "executed", "checkpoint", "waiting", "keys"];

    public static ClusterForm Form { get; } = new ClusterForm(
        PbftScenario.Name, "PBFT: the same key-value store as Raft's, on replicas that may lie.", Build)
    {
        FirstCommand = "pbft put greeting hello",
        Test = new TestForm { Nodes = 4 },
        Parameters = Parameters,
        Operations = KvOperations.For(PbftGroup.ClientRole),
        Inspectors = Map.Of<string, Inspector>((PbftGroup.ReplicaRole, Inspect), (PbftGroup.ClientRole, Inspect)),
        Leading = new Leading(PbftGroup.ReplicaRole, "role", "primary", "view"),
        Status = new StatusForm("Each replica's view, progress and last batch, and who lied to whom.", PbftGroup.ReplicaRole, ShowStatus),
        Reads = KvOnCluster.Reads,
        Answer = KvOnCluster.Answer,
        Show = KvShow.Show,
        StorePaths = ["/pbft"],
        Live = PbftLive.Form,
    }.WithBetray(PbftGroup.ReplicaRole, PbftLies.For(default));

    internal static PbftGroup GroupOf(ScenarioRequest request) =>
        PbftScenario.GroupOf(request.NodesOf("nodes"), new ScenarioArguments(PbftScenario.Name, Parameters, request.Parameters));

    private static Scenario Build(ScenarioRequest request)
    {
        var given = new ScenarioArguments(PbftScenario.Name, Parameters, request.Parameters);
        return PbftScenario.Of(GroupOf(request), given.IsOn("signatures"));
    }

    internal static string RoleOf(ReplicaState replica) =>
        !replica.IsActive ? "changing view" : replica.IsFetching ? "fetching state" : replica.IsPrimary ? "primary" : "backup";

    private static Seq<Fact> Inspect(object state) => state switch
    {
        ReplicaState replica =>
        [
            new("role", RoleOf(replica)),
            new("view", replica.View),
            new("executed", replica.Executed),
            new("checkpoint", replica.Low),
            new("waiting", replica.Waiting.Count),
            new("keys", replica.Service.Machine.Values.Count),
            new("lastBatch", replica.Recent is [.., var last] ? string.Concat(last.Digest.Take(6)) : null),
        ],
        PbftClientState client => [new("open requests", client.Store.Client.Writes.Count)],
        _ => [],
    };

    private static void ShowStatus(OutputWriter output, Seq<RoleReport> nodes, LeaderInTerm? primary)
    {
        output.Table(["node", "role", .. Numbers.Select(Column.Right), "last batch"], nodes.Select(IReadOnlyList<Cell> (node) =>
        [
            Cell.Strong(node.Node),
            node.Halt is not null ? Cell.Bad("halted") : node.IsRunning ? (string?)node.Facts?["role"] : node.Life,
            .. Numbers.Select(Cell (name) => node.Facts?[name] is { } number ? (long)number : ""),
            (string?)node.Facts?["lastBatch"],
        ]));
        output.Say(primary is null
            ? Cell.Warn("no primary: a new view takes a waiting request and a quorum")
            : Cell.Good($"{primary.Node} is the primary of view {primary.Term}"));
    }
}
