using System.Text.Json.Nodes;
using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;

namespace ActorLab.Algorithms.Raft;

/// <summary>Raft on the cluster: a server and a client on each node.</summary>
internal static class RaftOnCluster
{
    /// <summary>The members at first; without it all nodes are.</summary>
    private const string Members = "members";

    public static ClusterForm Form { get; } = new(
        "raft",
        "The Raft servers, and the key-value store that they replicate.",
        request => request.Parameters.Keys.All(name => name == Members)
            ? RaftScenario.Of(request.Nodes.ToSet(), request.NodesOf(Members), RaftSettings.Read(request.Settings))
            : RaftScenario.Family.With(request.Parameters))
    {
        Parameters =
        [
            ScenarioParameter.Nodes(Members, "the initial members"),
            .. RaftScenario.Family.Parameters.Where(one => one.Name != Members),
        ],
        Live = RaftLive.Form,
        FirstCommand = "raft put greeting hello",
        Operations = RaftScenario.Of(1, RaftOptions.Default).Operations,
        Inspectors = Map.Of<string, Inspector>((RaftServer.RoleName, Inspect), (RaftServer.ClientRoleName, KvOnCluster.ClientFacts)),
        Leading = new Leading(RaftServer.RoleName, "role", WordFor(ServerRole.Leader), "term")
        {
            NewsIn = NewsIn,
            Stand = () => new RaftMessage.Elect(),
            WhyNot = (node, servers, leader) => RaftStatus.WhyNotElected(node, RaftStatus.MembersOf(servers, leader)),
        },
        Status = RaftStatus.Form,
        Excerpts = [RaftLogExcerpt.Form],
        Show = KvShow.Show,
        StorePaths = ["", "/raft"],
        Reads = command => command is KvCommand && KvOnCluster.Reads(command),
        Answer = reply => reply is ChangeReply change ? Answer(change) : KvOnCluster.Answer(reply),
        FinalAnswerTo = command => command is RaftChange.Transfer transfer
            ? (before, now) => TookOver(transfer.To, (RaftState)before, (RaftState)now)
            : null,
        ShapedBy = RaftSettings.Keys,
        Becomes = static (before, after) =>
            before is RaftState old && after is RaftState now && old.Role != now.Role ? WordFor(now.Role) : null,
        Membership = static node => ($"raft remove {node}", $"raft add {node}"),
    };

    private static string? NewsIn(string text) => text.Split(' ', 2)[0] switch
    {
        "heartbeat" or "quorum" => "",
        nameof(RaftMessage.AppendEntries) when !text.Contains(nameof(LogEntry), StringComparison.Ordinal) => "",
        nameof(RaftMessage.AppendEntriesReply) => text.Split(nameof(RaftMessage.AppendEntriesReply.Round))[0],
        _ => null,
    };

    private static OperationAnswer Answer(ChangeReply reply) => reply.IsRefusal
        ? OperationAnswer.Error(400, reply.Says)
        : OperationAnswer.Ok(new JsonObject { ["says"] = reply.Says });

    /// <summary>
    /// What became of a transfer. The old leader answers when it steps down, and the server that stands in its place may yet lose.
    /// </summary>
    /// <param name="to">The server that was to lead; null for the old leader's choice.</param>
    /// <param name="before">A server's state when the transfer was asked for.</param>
    /// <param name="now">Its state now.</param>
    internal static OperationAnswer? TookOver(NodeId? to, RaftState before, RaftState now) =>
        now.LeaderId is not { } leader ? null
        : leader == to || (to is null && leader != before.LeaderId && now.CurrentTerm > before.CurrentTerm)
            ? OperationAnswer.Ok(new JsonObject { ["says"] = $"{leader} leads term {now.CurrentTerm}." })
        : now.CurrentTerm > before.CurrentTerm
            ? OperationAnswer.Error(503, $"{(to is { } missed ? $"{missed} did not take over" : "No other server took over")}: {leader} leads term {now.CurrentTerm}.")
        : null;

    private static Seq<Fact> Inspect(object state) => state is RaftState raft
        ?
        [
            new("role", WordFor(raft.Role)),
            new("term", raft.CurrentTerm),
            new("votedFor", raft.Disk.VotedFor?.Name),
            new("leader", raft.Role == ServerRole.Leader ? null : raft.LeaderId?.Name),
            new("commit", raft.CommitIndex),
            new("applied", raft.LastApplied),
            new("voters", string.Join(" ", raft.Configuration.Voters)),
            new("learners", string.Join(" ", raft.Configuration.Learners)),
            new("firstIndex", raft.Log.SnapshotIndex + 1),
            new("lastIndex", raft.Log.LastIndex),
            new("lastTerm", raft.Log.LastTerm),
            new("keys", (long)raft.Machine.Values.Count),
            new("sessions", (long)raft.Sessions.Sessions.Count),
        ]
        : [];

    internal static string WordFor(ServerRole role) => role switch
    {
        ServerRole.Leader => "leader",
        ServerRole.Candidate => "candidate",
        ServerRole.PreCandidate => "pre-candidate",
        _ => "follower",
    };
}
