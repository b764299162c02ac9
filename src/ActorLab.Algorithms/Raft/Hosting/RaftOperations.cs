using ActorLab.Core;

namespace ActorLab.Algorithms.Raft;

/// <summary>What whoever runs the servers may ask for, once for console, HTTP and workloads.</summary>
public static class RaftOperations
{
    private const int MostBytes = 64;

    /// <summary>A learner that is down or slow is given up by then, and the user told what becomes of it.</summary>
    private static readonly TimeSpan AddLimit = TimeSpan.FromSeconds(15);

    /// <summary>Add, remove, transfer and snapshot, taken by a role of that name; they build a <see cref="RaftChange"/>.</summary>
    public static Seq<OperationKind> For(string role) =>
    [
        new("add", "Makes a server a member: a learner first, and a voter once it has caught up.", [Server("who joins")], role,
            given => new RaftChange.Add(NodeOf(given, "server"))) { Limit = AddLimit },
        new("remove", "Removes a server from the cluster.", [Server("who leaves")], role,
            given => new RaftChange.Remove(NodeOf(given, "server"))),
        new("transfer", "Transfers leadership to another member.",
            [new OperationParameter("to", "the new leader; the most up-to-date follower if omitted", MostBytes, Optional: true, Example: "n3")], role,
            given => new RaftChange.Transfer(given.ContainsKey("to") ? NodeOf(given, "to") : null)),
        new("snapshot", "Makes a server take a snapshot and compact its log now.", [], role, _ => new RaftChange.TakeSnapshot()),
    ];

    private static OperationParameter Server(string who) => new("server", who, MostBytes, Example: "n4");

    private static NodeId NodeOf(Map<string, string> given, string name) => given.Find(name) switch
    {
        null or "" => throw new FormatException($"Say which server: --{name} n3."),
        var node => new NodeId(node),
    };
}
