using System.Text.Json.Nodes;
using ActorLab.Core;

namespace ActorLab.Algorithms.MultiPaxos;

/// <summary>The three roles of each node in one line: who leads with which ballot, what is promised, how far the logs are.</summary>
internal static class MultiPaxosStatus
{
    public static StatusForm Form { get; } = new(
        "Each node: its leader's phase and ballot, what its acceptor promised, how long its learner's log is.",
        [MultiPaxosPlaces.LeaderRole, MultiPaxosPlaces.AcceptorRole, MultiPaxosPlaces.LearnerRole], Show);

    private static void Show(OutputWriter c, Seq<RoleReport> nodes, LeaderInTerm? leader)
    {
        c.Table(
            ["node", "leader", "ballot", Column.Right("open"), "promised", Column.Right("votes"), Column.Right("log"), Column.Right("keys")],
            nodes.Select(node => new Cell[]
            {
                Cell.Strong(node.Node),
                node.Halt is not null ? Cell.Bad("halted")
                    : !node.IsRunning ? node.Life
                    : node.Node == leader?.Node ? Cell.Good("leading")
                    : Text(node, MultiPaxosPlaces.LeaderRole, "phase"),
                Text(node, MultiPaxosPlaces.LeaderRole, "ballot"),
                Number(node, MultiPaxosPlaces.LeaderRole, "open"),
                Text(node, MultiPaxosPlaces.AcceptorRole, "promised"),
                Number(node, MultiPaxosPlaces.AcceptorRole, "votes"),
                Number(node, MultiPaxosPlaces.LearnerRole, "log"),
                Number(node, MultiPaxosPlaces.LearnerRole, "keys"),
            }));
        c.Say(leader is null
            ? Cell.Warn("no leader: no proposer can reach a majority of acceptors, or phase 1 is still running")
            : Cell.Good($"{leader.Node} leads in round {leader.Term}"));
    }

    private static Cell Text(RoleReport node, string role, string fact) => (string?)Of(node, role, fact);

    private static Cell Number(RoleReport node, string role, string fact) => Of(node, role, fact) is { } number ? (long)number : "";

    /// <summary>Null where the node has no such role, or it did not answer.</summary>
    private static JsonNode? Of(RoleReport node, string role, string fact) => node.Roles.TryGetValue(role, out var facts) ? facts[fact] : null;
}
