using ActorLab.Core;

namespace ActorLab.Controller;

/// <summary>
/// Picks the operations whose outcome no fault explains. A fault outlasts its repair, because a process has to start or a leader has to be
/// elected. So it counts until every node has served again, or until the time for recovery is up.
/// </summary>
public static class CalmOperations
{
    /// <summary>Rules for messages last the whole run, and explain nothing if they hit no message.</summary>
    public static IEnumerable<Bite> Disturbances(Seq<Bite> faults) => faults.Where(fault => fault.DidBite || fault.Kind != "messages");

    /// <summary>Only operations from before the healing count: the last reads are repeated, and would outnumber the workload.</summary>
    public static Seq<HistoryOperation> Of(RunResult result, TimeSpan recoversWithin)
    {
        var load = result.Requests.Operations.Where(one => one.InvokedAt < result.HealedAt && one.Reason != RunClients.Abandoned).ToList();
        var serving = load.Where(one => one.Outcome == Outcome.Ok).Select(one => one.Client.Node).ToHashSet();
        var coming = new Queue<Bite>(Disturbances(result.Faults).OrderBy(fault => fault.From));
        var calm = new List<HistoryOperation>();
        var recovering = new HashSet<NodeId>();
        var repairedAt = 0L;
        var servedAt = 0L;
        foreach (var operation in load)
        {
            while (coming.TryPeek(out var fault) && fault.From <= operation.InvokedAt)
            {
                repairedAt = Math.Max(repairedAt, coming.Dequeue().To);
                recovering.UnionWith(serving);
            }

            if (operation.InvokedAt < repairedAt)
            {
                continue;
            }

            if (operation.Outcome == Outcome.Ok && recovering.Remove(operation.Client.Node))
            {
                servedAt = Math.Max(servedAt, operation.CompletedAt!.Value);
            }

            var isRecovered = recovering.Count == 0 && operation.InvokedAt >= servedAt;
            var isOverdue = operation.InvokedAt - repairedAt > recoversWithin.TotalMicroseconds;
            var meetsNext = coming.TryPeek(out var next) && next.From <= operation.CompletedAt;
            if ((isRecovered || isOverdue) && !meetsNext)
            {
                calm.Add(operation);
            }
        }

        return [.. calm];
    }
}
