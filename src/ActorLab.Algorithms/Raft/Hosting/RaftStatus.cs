using ActorLab.Core;

namespace ActorLab.Algorithms.Raft;

/// <summary>The servers as people see them: who leads, who votes, how far the logs are.</summary>
public static class RaftStatus
{
    /// <summary>As many as a terminal of 80 columns has room for.</summary>
    public static readonly IReadOnlyList<Column> Columns =
    [
        "node", "role", Column.Right("term"), "vote", "leader", Column.Right("commit"), Column.Right("applied"), Column.Right("log"), Column.Right("last term"),
    ];

    public static readonly StatusForm Form =
        new("Each server: role, term, commit and applied index, log.", RaftServer.RoleName, Show);

    private static void Show(OutputWriter c, Seq<RoleReport> servers, LeaderInTerm? leader)
    {
        var members = MembersOf(servers, leader?.Node);
        c.Table(Columns, servers.Select(server => Row(server, leader?.Node, members)));
        c.Say(leader is null
            ? Cell.Warn("no leader: no majority of nodes can reach each other, or an election is in progress")
            : Cell.Good($"{leader.Node} leads term {leader.Term}"));
        if (members is not null)
        {
            c.Line($"members: {members.Voters}{(members.Learners.Length == 0 ? "" : $"; learners: {members.Learners}")}", Tone.Dim);
        }
    }

    /// <summary>
    /// The server whose members count: the leader; without one whose log is the most up to date (section 5.4.1), for a server
    /// that was removed may not have heard of it. Null where none answers.
    /// </summary>
    public static RaftFacts? MembersOf(Seq<RoleReport> servers, string? leader) => servers
        .Where(server => server.Facts is not null)
        .Select(server => (server.Node, Facts: RaftFacts.Of(server.Facts!)))
        .OrderBy(server => server.Node == leader).ThenBy(server => server.Facts.LastTerm).ThenBy(server => server.Facts.LastIndex)
        .LastOrDefault().Facts;

    /// <summary>A halted server may still tell what it knew; that it runs no more matters most.</summary>
    public static Cell[] Row(RoleReport server, string? leader, RaftFacts? members) => server.Facts is { } facts
        ? Row(server, RaftFacts.Of(facts), server.Node == leader && server.Halt is null, members)
        : [
            Cell.Strong(server.Node),
            server.Halt is not null ? Cell.Bad("halted") : server.IsRunning ? Cell.Dim("no answer") : server.Life,
            "", "", "", "", "", "", "",
        ];

    /// <summary>
    /// The words in which a transfer to it is refused; null where it may win. A server that was removed may not know, and would
    /// stand for nothing.
    /// </summary>
    public static string? WhyNotElected(string node, RaftFacts? members) =>
        members is null || members.Votes(node) ? null
        : members.Learns(node) ? $"{node} is a learner: it can lead only after it has caught up and become a voter."
        : $"{node} is not a member: the members are {members.Voters.Replace(" ", ", ", StringComparison.Ordinal)}.";

    private static Cell[] Row(RoleReport server, RaftFacts raft, bool leads, RaftFacts? members) =>
    [
        Cell.Strong(server.Node),
        server.Halt is not null ? Cell.Bad("halted") : leads ? Cell.Good("leader") : RoleOf(server.Node, raft, members),
        raft.Term,
        raft.VotedFor,
        leads ? server.Node : raft.Leader,
        raft.Commit,
        raft.Applied,
        raft.LastIndex,
        raft.LastTerm,
    ];

    /// <summary>Learners and servers that are no members are followers too in their own eyes.</summary>
    private static Cell RoleOf(string node, RaftFacts raft, RaftFacts? members) =>
        // One that takes itself for the leader, while another one leads a newer term, is a leader of the past.
        raft.Role == "leader" ? Cell.Warn("old leader")
        : members is null || members.Votes(node) ? raft.Role
        : members.Learns(node) ? "learner"
        : Cell.Dim("no member");
}
