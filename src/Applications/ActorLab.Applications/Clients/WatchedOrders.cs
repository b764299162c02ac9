using System.Text.Json.Nodes;
using ActorLab.Agent;
using ActorLab.Checking;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>Puts the operations of a description in the terms of an <see cref="AppWatch"/>, which checks counters and sets.</summary>
public static class WatchedOrders
{
    public const string WholeHistory = "Whole History";

    /// <summary>To have seen nothing wrong is no evidence that the program is right.</summary>
    public static RunFinding NoFailureSeen => new("No Failures", Basis.Nodes, VerdictKind.NotJudged, "None was seen so far.")
    {
        Claim = "No process crashes, no actor fails again and again, and every message can be serialized.",
    };

    /// <summary>Tells a watch that an operation begins.</summary>
    /// <returns>What must be told of its answer; null for the lab's own probes.</returns>
    public static Action<NodeAnswer>? Watch(
        AppWatch watch, IEnumerable<WorkloadManifest> workloads, string node, OperationOrder order, Func<long> now,
        Action<PendingRequest, Outcome>? ended = null)
    {
        if (order.Workload is OperationRunner.Membership or AppDemands.Step)
        {
            return null;
        }

        var pending = watch.Begin(RequestOf(order, node, workloads), now());
        return answer =>
        {
            var reply = answer.Body?["reply"];
            var isOk = answer.Outcome == Outcome.Ok;
            var text = isOk ? reply?.ToJsonString() ?? "done" : answer.Sentence;
            watch.End(pending, now(), answer.Outcome, text, isOk ? ReplyTo(pending.Request, reply) : null);
            ended?.Invoke(pending, answer.Outcome);
        };
    }

    /// <summary>The findings on a whole history, on the clock of a running lab.</summary>
    public static List<RunFinding> VerdictsOf(RunResult result, long now)
    {
        List<RunFinding> verdicts = [.. result.Findings.Select(finding => finding with { At = (finding.At + result.Began) ?? now })];
        if (result.Verdict == VerdictKind.Undecided && !verdicts.Exists(verdict => verdict.Verdict == VerdictKind.Undecided))
        {
            verdicts.Add(new RunFinding("Evidence", Basis.Clients, VerdictKind.Undecided, result.Sentence));
        }

        return verdicts;
    }

    public static WatchedRequest RequestOf(OperationOrder order, string node, IEnumerable<WorkloadManifest> workloads)
    {
        var workload = workloads.FirstOrDefault(known => known.Name == order.Workload);
        var value = order.F is "add" or "write" or "enqueue" ? $"{order.Value}" : "";
        return new WatchedRequest(node, $"{order.F} {order.Key} {value}".TrimEnd())
        {
            Kind = workload?.Kind == WorkloadKind.Operation || order.Workload == order.Command ? order.F : $"{order.F} {order.Workload}",
            Stalls = order.KeepsBusy,
            Key = workload is not null && IsJudged(workload) ? order.Key : null,
            IsOfSet = workload?.Kind == WorkloadKind.Set,
            Adds = order.F == "add" ? order.Value : null,
        };
    }

    /// <returns>The reply of an answered request as <see cref="AppWatch.End"/> takes it; null unless it read a counter or a set.</returns>
    public static object? ReplyTo(WatchedRequest request, JsonNode? reply)
    {
        if (request is not { Key: not null, Adds: null })
        {
            return null;
        }

        return request.IsOfSet ? (reply as JsonArray ?? []).GetValues<long>().ToArray() : (long)reply!;
    }

    /// <summary>The verdicts of a watch, and one for each workload that it cannot check.</summary>
    /// <param name="watch">Has seen the operations.</param>
    /// <param name="workloads">Of the description.</param>
    /// <param name="now">The time.</param>
    /// <param name="remedy">A clause that says how those workloads are checked.</param>
    public static IEnumerable<RunFinding> Verdicts(AppWatch watch, IReadOnlyList<WorkloadManifest> workloads, long now, string remedy)
    {
        var unjudged =
            from workload in workloads
            where !IsJudged(workload) && workload.Kind != WorkloadKind.Operation
            let name = $"{workload.Kind} {workload.Name}"
            select new RunFinding(name, Basis.Clients, VerdictKind.NotJudged, $"It needs a whole history: {remedy}.")
            {
                Claim = "The answers are what the description allows.",
            };
        return watch.Verdicts(now).Where(verdict => workloads.Any(IsJudged) || verdict.Name != KeptWrites.Name).Concat(unjudged);
    }

    public static bool IsJudged(WorkloadManifest workload) => workload.Kind is WorkloadKind.Counter or WorkloadKind.Set;
}
