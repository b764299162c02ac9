using System.Text.Json.Nodes;
using ActorLab.Core;

namespace ActorLab.Algorithms.AtomicCommit;

/// <summary>Two-phase commit on the cluster: a coordinator and a participant with accounts on each node.</summary>
internal static class CommitOnCluster
{
    /// <summary>Processes may have just started, or share a processor: they get longer for their votes than in a simulation.</summary>
    private static readonly CommitOptions Options = CommitOptions.Default with
    {
        VotesEarliest = TimeSpan.FromMilliseconds(2_000),
        VotesLatest = TimeSpan.FromMilliseconds(2_200),
        AccountsEach = 3,
    };

    public static ClusterForm Form { get; } = new(
        CommitScenario.Name,
        "Two-phase commit: transfers between accounts on several nodes, all or nothing.",
        request => request.Parameters.IsEmpty
            ? CommitScenario.Of(request.Nodes.Count, Options)
            : CommitScenario.Family.With(request.Parameters))
    {
        Parameters = CommitScenario.Family.Parameters,
        Live = CommitLive.Form,
        FirstCommand = "commit transfer --from a@n1 --to b@n2 --amount 10",
        Operations = CommitOperations.For([]),
        Inspectors = Map.Of<string, Inspector>((Coordinator.RoleName, Inspect), (Participant.RoleName, Inspect)),
        Reads = command => command is not CommitCommand.Transfer,
        Answer = reply => OperationAnswer.Ok(Body((CommitReply)reply)),
        Show = CommitShow.Show,
        CrashMoments =
        [
            new("votes", "when all have voted Yes, before its decision is on disk", Coordinator.RoleName, Coordinator.VotesPoint, AfterDisk: false)
            {
                Recovery = CommitRecovery.Report,
            },
            new("decision", "when its decision is on disk, before anybody hears of it", Coordinator.RoleName, Coordinator.DecisionPoint, AfterDisk: true)
            {
                Recovery = CommitRecovery.Report,
            },
        ],
    };

    private static Seq<Fact> Inspect(object state) => state switch
    {
        CoordinatorState coordinator =>
        [
            new("voting", coordinator.Open.Count),
            new("unacknowledged", coordinator.Disk.Committed.Count),
        ],
        ParticipantState<ParticipantDisk> participant =>
        [
            new("accounts", string.Join(" ", participant.Disk.Balances.Select(account => $"{account.Key}={account.Value}"))),
            new("in doubt", participant.Disk.Prepared.Count),
            .. CommitRecovery.FactsOf(participant.Disk),
        ],
        _ => [],
    };

    private static JsonObject Body(CommitReply reply) => reply switch
    {
        CommitReply.Committed committed => new JsonObject { ["committed"] = committed.Transaction.ToString() },
        CommitReply.Ledgers ledgers => new JsonObject
        {
            ["accounts"] = new JsonArray([.. ledgers.Nodes.SelectMany(node => node.Value.Balances, (node, account) => new JsonObject
            {
                ["account"] = $"{account.Key}@{node.Key}",
                ["balance"] = account.Value,
                ["held"] = node.Value.Holds.FindOr(account.Key, 0),
            })]),
            ["silent"] = Names(ledgers.Silent),
        },
        CommitReply.Open open => new JsonObject
        {
            ["voting"] = Waiting(open.Voting),
            ["unacknowledged"] = Waiting(open.Unacknowledged),
            ["inDoubt"] = new JsonObject([.. open.InDoubt.Where(node => !node.Value.IsEmpty)
                .Select(node => KeyValuePair.Create<string, JsonNode?>(node.Key.Name, Texts(node.Value)))]),
            ["silent"] = Names(open.Silent),
        },
        _ => throw new InvalidOperationException($"There is no text for {reply.GetType().Name}."),
    };

    private static JsonObject Waiting(Map<TransactionId, Set<NodeId>> transactions) =>
        new([.. transactions.Select(one => KeyValuePair.Create<string, JsonNode?>(one.Key.ToString(), Names(one.Value)))]);

    private static JsonArray Names(Set<NodeId> nodes) => Texts(nodes);

    private static JsonArray Texts<T>(IEnumerable<T> items) => new([.. items.Select(item => (JsonNode)item!.ToString()!)]);
}
