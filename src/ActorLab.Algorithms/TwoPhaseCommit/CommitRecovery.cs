using ActorLab.Core;

namespace ActorLab.Algorithms.AtomicCommit;

/// <summary>What <c>commit recover</c> says about the transactions that a crash left in doubt.</summary>
internal static class CommitRecovery
{
    private const int MaxListed = 8;

    public static RecoveryReport Report { get; } = new(Participant.RoleName, Describe);

    /// <summary>The transactions in a participant's log, by state.</summary>
    public static Seq<Fact> FactsOf(ParticipantDisk disk) =>
    [
        List("prepared", disk.Prepared.Keys),
        List("committed", disk.Decided.Keys.Where(id => disk.Decided[id] == Decision.Commit)),
        List("aborted", disk.Decided.Keys.Where(id => disk.Decided[id] == Decision.Abort)),
    ];

    private static Fact List(string name, IEnumerable<TransactionId> ids) =>
        new(name, string.Join(' ', ids.TakeLast(MaxListed)) is { Length: > 0 } text ? text : null);

    private static (bool IsFinal, Seq<string> Lines) Describe(Seq<RoleReport> before, Seq<RoleReport> now)
    {
        var inDoubt = before.SelectMany(node => Ids(node, "prepared")).Distinct().ToList();
        return inDoubt.Count == 0
            ? (true, ["no transaction was in doubt on the nodes that kept running"])
            : (inDoubt.All(id => Nodes(now, "prepared", id) is null), [.. inDoubt.Select(id => $"transaction {id} {Outcome(now, id)}")]);
    }

    private static string Outcome(Seq<RoleReport> now, string id) =>
        (Nodes(now, "prepared", id), Nodes(now, "committed", id), Nodes(now, "aborted", id)) switch
        {
            ({ } waiting, _, _) => $"is still in doubt on {waiting}: the decision has not arrived (see partition show and link show)",
            (_, { } nodes, _) => $"committed on {nodes}: the coordinator's decision was on its disk",
            (_, _, { } nodes) => $"aborted on {nodes}: the coordinator had no commit record on its disk",
            _ => "is no longer listed by any node that answers: commit accounts shows the balances",
        };

    private static string? Nodes(Seq<RoleReport> nodes, string fact, string id) =>
        string.Join(", ", nodes.Where(node => Ids(node, fact).Contains(id)).Select(node => node.Node)) is { Length: > 0 } text ? text : null;

    private static string[] Ids(RoleReport node, string fact) => ((string?)node.Facts?[fact])?.Split(' ') ?? [];
}
