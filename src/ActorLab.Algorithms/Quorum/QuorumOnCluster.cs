using System.Text.Json.Nodes;
using ActorLab.Core;

namespace ActorLab.Algorithms.Quorum;

/// <summary>The commands and the status of the quorum store.</summary>
internal static class QuorumOnCluster
{
    private const int MaxListed = 4;

    private static readonly Seq<ScenarioParameter> Parameters = QuorumScenario.Quorums.Add(QuorumScenario.Repair with { Default = 1 });

    public static ClusterForm Form { get; } = new(QuorumScenario.Name, QuorumAlgorithm.Summary, Build)
    {
        FirstCommand = "quorum put colour blue",
        Test = new TestForm
        {
            Load = scenario => QuorumScenario.LoadOf(scenario, Map.Of(("write-back", "true"))),
            Promise = "With write-back and overlapping quorums it stays linearizable under any crashes, pauses, partitions and message faults.",
        },
        Parameters = Parameters,

        // These shape the console's commands. The node checks R and W against the N that runs.
        Operations = QuorumOperations.For(new Ring(NodeId.Range(QuorumScenario.MaxNodes), QuorumScenario.MaxNodes), new QuorumLevel(1, 1)),
        Inspectors = Map.Of<string, Inspector>(
            (Replica.RoleName, state => Inspect((ReplicaState)state)),
            (Coordinator.RoleName, state => [new("open requests", ((CoordinatorState)state).Open.Count)])),
        Reads = command => command is QuorumCommand { Value: null },
        Answer = reply => Answer((QuorumReply)reply),
        Status = new StatusForm("What each node holds, and for whom.", Replica.RoleName, Status),
        Live = new LiveForm
        {
            Legend = $"Each node's first {MaxListed} keys, coloured by version. A dashed copy is kept for another node.",
            Rows = state => state is ReplicaState replica ? [new StateRow("copies", [.. replica.Disk.Rows.Take(MaxListed).Select(CellOf)])] : [],
            Caption = state => state is ReplicaState { Hinted.Count: > 0 and var hints } ? Counted.Of(hints, "hint") : state is ReplicaState ? "replica" : null,
            Setting = SettingOf,
            Why = turn => (turn.Received, turn.Sent<QuorumMessage>()) switch
            {
                (_, QuorumMessage.Holds(_, var copy)) => copy.Value is null ? "reports no copy" : $"reports version {copy.Version}",
                (QuorumMessage.Holds, QuorumMessage.Store store) => $"asks replicas to store version {store.Copy.Version}",
                (QuorumMessage.Store store, _) when turn.After is ReplicaState { Disk: var disk } =>
                    disk.RowOf(store.Key).Copy == store.Copy
                        ? $"has version {store.Copy.Version} now"
                        : $"stays with version {disk.RowOf(store.Key).Copy.Version}",
                _ => null,
            },
            Collects = (state, _) => (state as CoordinatorState)?.Open.Values.FirstOrDefault(one => one.Phase <= RequestPhase.Store) is { } open
                ? new(open.Phase == RequestPhase.Query ? "replies" : "stored", open.Replied.Count, open.Needed)
                : null,
            Load = (n, _) => n % 4 == 0 ? $"put load{n / 4 % 3} {n}" : $"get load{n / 4 % 3} --write-back",
            Explain = (property, world) => world.Observed(QuorumProperties.Observer).Broken.Find(property),
            JudgesFrom = _ => true,
            Mutants =
            [
                new(QuorumMutants.All.Single(mutant => mutant.Name == "reads-one-too-few"), nodes => $"nodes={nodes} replicas={nodes} read=2 write={nodes - 1}",
                    new LinkRule.Drop { Message = nameof(QuorumMessage.Store), To = new NodeId("n3") }),
            ],
        },
    };

    private static Scenario Build(ScenarioRequest request)
    {
        var given = new ScenarioArguments(QuorumScenario.Name, Parameters, request.Parameters);
        var ring = QuorumScenario.RingOf(request.Nodes.ToSet(), given);
        return QuorumScenario.Of(ring, QuorumScenario.LevelOf(ring, given), given.IsOn(QuorumScenario.Repair.Name));
    }

    private static Cell SettingOf(ScenarioRequest request)
    {
        var given = new ScenarioArguments(QuorumScenario.Name, Parameters, request.Parameters);
        var ring = QuorumScenario.RingOf(request.Nodes.ToSet(), given);
        var (n, (r, w, _, _)) = (ring.Replicas, QuorumScenario.LevelOf(ring, given));
        var numbers = $"N = {n} copies of a key, R = {r} to read, W = {w} to write.";
        return r + w > n ? $"{numbers} R + W > N, so a read meets every finished write."
            : Cell.Warn($"{numbers} R + W ≤ N, so a read can miss a finished write.");
    }

    private static OperationAnswer Answer(QuorumReply reply) => reply.Copy.Value is null
        ? OperationAnswer.Error(404, $"There is no such key on {string.Join(", ", reply.Quorum)}.")
        : OperationAnswer.Ok(new JsonObject { ["reply"] = reply.ToString(), ["value"] = reply.Copy.Value, ["version"] = reply.Copy.Version.ToString() });

    private static Seq<Fact> Inspect(ReplicaState state)
    {
        var rows = state.Disk.Rows;
        var listed = rows.Take(MaxListed).Select(row => Describe(row.Key, row.Value)).Concat(rows.Count > MaxListed ? ["..."] : []);
        return [new("keys", rows.Count), new("hinted", state.Hinted.Count), new("copies", rows.IsEmpty ? null : string.Join("; ", listed))];
    }

    private static string Describe(string key, ReplicaRow row) =>
        $"{SafeText.Shorten(key, 20)} = {SafeText.Shorten(row.Copy.Value!, 20)} ({row.Copy.Version})"
        + (row.Hints.IsEmpty ? "" : $" for {string.Join(", ", row.Hints)}");

    private static StateCell CellOf(KeyValuePair<string, ReplicaRow> row) =>
        new(Describe(row.Key, row.Value), row.Value.Copy.Version.Number, IsPending: !row.Value.Hints.IsEmpty);

    private static void Status(OutputWriter output, Seq<RoleReport> nodes, LeaderInTerm? leader) => output.Table(
        ["node", "state", Column.Right("keys"), Column.Right("hinted"), "copies"],
        nodes.Select(node => node.Facts is { } facts
            ? new Cell[] { Cell.Strong(node.Node), node.Life, (long)facts["keys"]!, (long)facts["hinted"]!, (string?)facts["copies"] }
            : [Cell.Strong(node.Node), node.Halt is null ? node.Life : Cell.Bad("halted"), "", "", ""]));
}
