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
        Live = KvLive.Form with
        {
            Legend = "Each box is a sequence number and shows how its batch's digest begins; ∅ is the null request. "
                + "Colours are views. Dashed boxes are not executed yet. Use betray to make a traitor.",
            Rows = state => state is ReplicaState replica ? [LogOf(replica)] : [],
            Caption = state => state is ReplicaState replica ? RoleOf(replica) : null,
            Explain = PbftProperties.Agreement.Explain,
            JudgesFrom = _ => true, // the properties compare only what they see
        },
    }.WithBetray(PbftGroup.ReplicaRole, PbftLies.For(default));

    private static Scenario Build(ScenarioRequest request)
    {
        var given = new ScenarioArguments(PbftScenario.Name, Parameters, request.Parameters);
        return PbftScenario.Of(PbftScenario.GroupOf(request.NodesOf("nodes"), given), given.IsOn("signatures"));
    }

    private static string RoleOf(ReplicaState replica) =>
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

    private static StateRow LogOf(ReplicaState replica)
    {
        var first = replica.Recent is [var oldest, ..] ? oldest.Number : replica.Executed + 1;
        var row = StateRow.Tail("log", first, Math.Max(replica.Executed, replica.Disk.Log.Keys.LastOrDefault()), number =>
            replica.Recent.FirstOrDefault(one => one.Number == number) is { } done
                ? new StateCell(Brief(done.Digest), done.View, Detail: $"{Counted.Of(done.Requests, "request")}, committed in view {done.View}")
            : replica.SlotAt(number).Accepted is { } open
                ? new StateCell(Brief(open.Digest), open.View, IsPending: true, replica.IsPrepared(number) ? "prepared" : "pre-prepared")
            : new StateCell("", IsPending: true));
        return row with { Note = $"view {replica.View}, checkpoint {replica.Low}" };
    }

    private static string Brief(string digest) => digest == PbftKeys.NullDigest ? "∅" : digest[..2];
}
