using ActorLab.Agent;
using ActorLab.Checking;
using ActorLab.Controller;
using ActorLab.Inspection;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>
/// A program that was kept from its database or its files may crash, fall silent or answer wrongly, so none of that counts against it.
/// A failure stays if it was complete before the first refusal, or if it is about where actors live, which no server or file decides.
/// </summary>
internal static class RefusalDoubts
{
    public static RunResult Apply(RunResult result, IReadOnlyList<AgentEvent> refusals)
    {
        if (RefusalCauses.FirstOf(refusals) is not { } first || result.Verdict == VerdictKind.Holds)
        {
            return result;
        }

        var doubted = result with { Findings = [.. result.Findings.Select(Doubt)] };
        return doubted.Verdict == VerdictKind.Violated
            ? doubted
            : doubted with { CutShort = RefusalCauses.WithCause(result.Sentence, refusals) };

        RunFinding Doubt(RunFinding finding) =>
            finding.Verdict == VerdictKind.Violated && !IsOfPlacement(finding.Name) && !WasComplete(finding)
                ? finding with { Verdict = VerdictKind.Undecided, At = null }
                : finding;

        // Other findings are about a time that begins at their moment. An answer that is wrong may have been under way for a while.
        bool WasComplete(RunFinding finding)
        {
            var refusedAt = first.At - result.Began;
            return (finding.Evidence is not null || finding.Name == AppJudges.KeepRunning) && finding.At < refusedAt
                && !result.History.Operations.Any(one => one.InvokedAt <= finding.At && one.CompletedAt >= refusedAt);
        }
    }

    /// <param name="verdict">Of a running lab.</param>
    /// <param name="refusals">All so far.</param>
    public static RunFinding Apply(RunFinding verdict, IReadOnlyList<AgentEvent> refusals) =>
        verdict.Verdict == VerdictKind.Violated && !IsOfPlacement(verdict.Name)
            && RefusalCauses.FirstOf(refusals) is { } first && first.At <= verdict.At
            ? verdict with { Verdict = VerdictKind.Undecided, Sentence = RefusalCauses.WithCause(verdict.Sentence, refusals) }
            : verdict;

    private static bool IsOfPlacement(string check) => check is SingleInstanceJudge.Name or ShardIdJudge.Name;
}
