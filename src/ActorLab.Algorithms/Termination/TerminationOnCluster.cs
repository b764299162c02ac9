using System.Text.Json.Nodes;
using ActorLab.Algorithms.ChandyLamport;
using ActorLab.Core;

namespace ActorLab.Algorithms.Termination;

/// <summary>Work that spreads over the nodes of the cluster, and somebody who finds out that it is done.</summary>
internal static class TerminationOnCluster
{
    private static readonly SnapshotWords Words = new(
        "worker", "tasks", "withWorkers", total => $"{Counted.Of(total, "task")} in all", "with workers", "on their way");

    public static ClusterForm Form { get; } = new(
        TerminationScenario.Name,
        "Nodes do tasks and pass them on; snapshots detect when all work is done.",
        request => request.Parameters.IsEmpty
            ? TerminationScenario.OnNodes(request.Nodes.Count)
            : TerminationScenario.Family.With(request.Parameters))
    {
        Parameters = TerminationScenario.Family.Parameters,
        FirstCommand = "termination work 200",
        Operations = TerminationScenario.Operations,
        Inspectors = Map.Of<string, Inspector>((Account.RoleName, Inspect)),
        Reads = command => command is not WorkCommand.Work,
        Answer = reply => OperationAnswer.Ok(Body(reply)),
        Show = Show,
        Live = new LiveForm
        {
            Legend = "All nodes may look idle while a task is still in a channel. Only a snapshot without any task proves that the work is done.",
            Caption = state => (state as WorkerState)?.Disk.Account.Balance is > 0 and var tasks ? Counted.Of(tasks, "task") : "idle",
            Describe = value => value switch
            {
                WorkCommand.Work(var tasks) => $"work {tasks}",
                WorkCommand.Detect => "detect",
                WorkDone done => $"done, says snapshot {done.By}",
                AccountStatement statement => $"has {Counted.Of(statement.Balance, "task")}",
                _ => null,
            },
        },
    };

    private static Seq<Fact> Inspect(object state) => state is WorkerState worker
        ?
        [
            new("tasks", worker.Disk.Account.Balance),
            new("snapshots", worker.Disk.Account.Taken),
            new("watch", worker.Disk.Watch is not { } watch ? "nobody" : watch.Found is { } found ? $"done, says {found}" : "looks"),
        ]
        : [];

    private static void Show(OutputWriter c, JsonObject body)
    {
        if ((string?)body["doneBy"] is { } snapshot)
        {
            var looks = (int)body["looks"]!;
            c.Line(Cell.Good("the work is done"), $": {snapshot} found none in any process or channel; it took {Counted.Of(looks, "snapshot")}");
        }
        else if (body["snapshots"] is JsonArray { Count: 0 })
        {
            c.Line($"{Words.Amount}: {body[Words.Amount]}");
        }
        else
        {
            SnapshotShow.Show(c, body, Words);
        }
    }

    private static JsonObject Body(object reply) => reply is WorkDone done
        ? new JsonObject { ["doneBy"] = done.By.ToString(), ["looks"] = done.Looks }
        : SnapshotOnCluster.Body(reply, Words);
}
