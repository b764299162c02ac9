using ActorLab.Checking;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>Reads of values that nobody wrote often mean only that the registers did not start where <c>--initial</c> says.</summary>
internal static class InitialHint
{
    private const int MaxPairs = 8;

    /// <summary>A sentence if other initial values explain all such reads; otherwise null.</summary>
    public static string? Of(TxnHistory history, IsolationResult result)
    {
        if (!result.Anomalies.Any(anomaly => anomaly is { Name: Anomaly.GarbageRead, Cited: [{ Step.Elements.IsEmpty: true }] }))
        {
            return null;
        }

        var steps = history.PeekAll().Select(one => one.Step);
        var writes = steps.Where(step => step.Kind != TxnStepKind.Read).ToList();
        var written = writes.Select(step => (step.Key, step.Value)).ToHashSet();
        var lists = writes.Where(step => step.Kind == TxnStepKind.Append).Select(step => step.Key).ToHashSet();
        var unwritten = steps.Where(step => step is { Kind: TxnStepKind.Read, IsListRead: false } && !lists.Contains(step.Key))
            .Select(step => (step.Key, step.Value)).Where(read => !written.Contains(read)).Distinct().ToList();
        var initial = unwritten.DistinctBy(read => read.Value).Count() == 1 ? unwritten[0].Value ?? "nil"
            : unwritten.Count <= MaxPairs && unwritten.DistinctBy(read => read.Key).Count() == unwritten.Count
                ? string.Join(',', unwritten.Select(read => $"{read.Key}={read.Value ?? "nil"}"))
                : null;
        return initial is null ? null : JudgeCommand.InitialHint(initial);
    }
}
