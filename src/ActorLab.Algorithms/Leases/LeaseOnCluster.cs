using System.Text.Json.Nodes;
using ActorLab.Algorithms.KeyValue;
using ActorLab.Algorithms.Raft;
using ActorLab.Core;

namespace ActorLab.Algorithms.Leases;

/// <summary>The lock service on a cluster, with a Raft group of its own.</summary>
internal static class LeaseOnCluster
{
    public static ClusterForm Form { get; } = new(
        LeaseScenario.Name, LeaseScenario.Family.Summary,
        request => LeaseScenario.OnNodes(request.Nodes.ToSet(), request.Parameters, RaftSettings.Read(request.Settings)))
    {
        Parameters = LeaseScenario.Settings,
        ShapedBy = RaftSettings.Keys,
        FirstCommand = "lease update hello",
        Live = LeaseLive.Form,
        Operations = LeaseOperations.All,
        Inspectors = Map.Of<string, Inspector>(
            (LockClient.RoleName, Inspect), (FileServer.RoleName, Inspect),
            (RaftServer.RoleName, RaftOnCluster.Form.Inspectors[RaftServer.RoleName]), (RaftServer.ClientRoleName, KvOnCluster.ClientFacts)),
        Reads = command => command is LeaseCommand.Read,
        Answer = reply => OperationAnswer.Ok(Body(reply)),
        Show = Show,
        Status = new StatusForm("What each node believes about the lock.", [LockClient.RoleName, RaftServer.RoleName], Status),
    };

    private static Seq<Fact> Inspect(object state) => state switch
    {
        LockClientState client =>
        [
            new("lock", client.Phase.ToString().ToLowerInvariant()),
            new("holder", client.Known.Holder?.Name),
            new("token", client.Known.Token),
        ],
        FileState file => [new("writer", file.Disk.Content?.Writer.Name), new("highest token", file.Disk.Highest)],
        _ => [],
    };

    private static JsonObject Body(object reply) => reply switch
    {
        LockRecord record => new JsonObject { ["reply"] = $"{record.Holder} holds the lock with token {record.Token}", ["token"] = record.Token },
        FileDisk file => new JsonObject
        {
            ["text"] = file.Content?.Write.Text,
            ["writes"] = new JsonArray([.. file.Recent.Select(attempt => new JsonObject
            {
                ["writer"] = attempt.Writer.Name,
                ["token"] = attempt.Write.Token,
                ["text"] = attempt.Write.Text,
                ["late"] = attempt.IsLate,
                ["accepted"] = attempt.IsAccepted,
            })]),
        },
        _ => new JsonObject { ["reply"] = (string)reply },
    };

    private static void Show(OutputWriter output, JsonObject body)
    {
        if (body["writes"] is not JsonArray { Count: > 0 } writes)
        {
            output.Line((string?)body["reply"] ?? "nobody has written the file yet");
            if (body["token"] is not null)
            {
                output.Line("If its node restarts, nobody renews the lease, and it runs out.", Tone.Dim);
            }

            return;
        }

        output.Line("the file contains: ", Cell.Strong((string)body["text"]!));
        output.Table(
            ["writer", Column.Right("token"), "text", "result"],
            writes.Select(write => new Cell[] { (string?)write!["writer"], (long)write["token"]!, (string?)write["text"], ResultOf(write) }));
    }

    private static Cell ResultOf(JsonNode write) =>
        !(bool)write["accepted"]! ? Cell.Warn("late, rejected") : (bool)write["late"]! ? Cell.Bad("late, overwrote a newer write") : Cell.Good("written");

    private static void Status(OutputWriter output, Seq<RoleReport> nodes, LeaderInTerm? leader) => output.Table(
        ["node", "state", "lock", "last seen holder", Column.Right("token"), "store"],
        nodes.Select(node => node.Roles.Find(LockClient.RoleName) is { } facts
            ? new Cell[]
            {
                Cell.Strong(node.Node), node.Life, (string?)facts["lock"], (string?)facts["holder"], (long)facts["token"]!,
                (string?)node.Roles.Find(RaftServer.RoleName)?["role"],
            }
            : [Cell.Strong(node.Node), node.Halt is null ? node.Life : Cell.Bad("halted"), "", "", "", ""]));
}
