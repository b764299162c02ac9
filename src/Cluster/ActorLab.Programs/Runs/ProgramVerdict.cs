using ActorLab.Checking;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Programs;

/// <summary>Sorts out the findings of a program's run, with what the judges of its history cannot know.</summary>
internal static class ProgramVerdict
{
    public static readonly string EveryNodeAnswers = ProgramWorkload.Beyond("Every Node Answers");

    public static RunResult Of(RunResult result, ProgramWorkload workload)
    {
        // Without probes, the runner has only seen the processes answer init.
        result = workload.Options.JudgesSilence ? result : result with { Recovery = null };

        // What the clients missed after a node had exited or garbled its output would only hide that cause.
        if (result.Findings.FirstOrDefault(one => one is { Basis: Basis.Nodes, Verdict: VerdictKind.Violated, At: not null }) is { } cause)
        {
            return result with { Findings = [.. result.Findings.Where(one => one == cause || BrokeBefore(one, cause.At))] };
        }

        // An interruption leaves requests unanswered, and kinds of them untried.
        if (result.CutShort is not null)
        {
            var cut = result.History.Operations.Where(one => one.Reason == RunClients.Abandoned).Min(one => one.CompletedAt);
            return result with
            {
                Findings = [.. result.Findings.Where(one => one.Verdict != VerdictKind.Violated || BrokeBefore(one, cut ?? long.MaxValue))],
            };
        }

        var findings = workload.Options.JudgesSilence
            ? result.Findings.Select(one => one.Name == Recovery.Name ? WithOnsets(one, result) : one)
            : result.Findings.Where(one => one is not { Name: Recovery.Name, Verdict: VerdictKind.Holds } && !IsOfSilence(one))
                .Select(BeyondMaelstrom);
        return result with
        {
            Findings = [.. findings, .. workload.Options.IsStrict ? [JudgeAnswers(result, workload)] : Seq<RunFinding>.Empty],
        };
    }

    /// <summary>What the verdict leaves unsaid, a sentence or two each.</summary>
    /// <param name="result">As the runner returned it.</param>
    /// <param name="workload">Of the run.</param>
    public static IEnumerable<string> Remarks(RunResult result, ProgramWorkload workload)
    {
        var judged = Of(result, workload);
        var deciding = judged.Failure ?? judged.Findings.FirstOrDefault(one => one.Verdict == VerdictKind.Undecided);
        if (deciding is not null && ProgramWorkload.IsBeyond(deciding.Name))
        {
            yield return "Maelstrom does not check this. Add --lenient to check only what Maelstrom checks.";
        }

        if (workload.Options.JudgesSilence || judged.Failure?.Basis == Basis.Nodes)
        {
            yield break;
        }

        if (deciding?.Name != EveryNodeAnswers && Silence.Onsets(result.History) is { Count: > 0 } onsets)
        {
            yield return $"{Silence.Tell(onsets)} Maelstrom does not check that a node answers again.";
        }

        foreach (var finding in result.Findings.Where(IsOfSilence))
        {
            yield return finding.Sentence;
        }
    }

    /// <summary>Maelstrom does not ask a node to recover, so one that stays silent has not failed. It is not green either.</summary>
    private static RunFinding BeyondMaelstrom(RunFinding finding) => finding is { Name: Recovery.Name, Verdict: VerdictKind.Violated }
        ? finding with { Name = ProgramWorkload.Beyond(Recovery.Name), Verdict = VerdictKind.Undecided }
        : finding;

    private static bool IsOfSilence(RunFinding finding) => finding.Name is Silence.MostAnswered or Silence.FaultsStrike;

    private static RunFinding WithOnsets(RunFinding recovery, RunResult result)
    {
        var late = Silence.Onsets(result.History).FindAll(result.Recovery!.IsOfLateNode);
        return recovery with { Sentence = $"{recovery.Sentence} {Silence.Tell(late)}".TrimEnd() };
    }

    private static bool BrokeBefore(RunFinding finding, long? time) => finding.Verdict == VerdictKind.Violated && finding.At < time;

    /// <summary>
    /// Of a node that has fallen silent nothing is known, so the run is not green. Its last request counts only if no fault can be to
    /// blame: it was a final read, or there was no fault. An error is an answer.
    /// </summary>
    private static RunFinding JudgeAnswers(RunResult result, ProgramWorkload workload)
    {
        var healthyFrom = result.Faults.IsEmpty ? 0 : workload.End.ReadLast is null ? long.MaxValue : result.HealedAt;
        var nodes = result.History.Operations.Where(one => one.InvokedAt >= healthyFrom).ToLookup(one => one.Client.Node);
        var silent = nodes.FirstOrDefault(asked => asked.Last() is var last
            && !asked.Any(one => one.CompletedAt >= last.InvokedAt && (one.Outcome == Outcome.Ok || one.Reply is not null)));
        var (verdict, sentence) = silent is not null
            ? (VerdictKind.Undecided, $"{silent.Last().Reason} That was its last request, and no fault was in force, so it may be stuck. "
                + Silence.Tell(Silence.Onsets(result.History)))
            : nodes.Count == 0 ? (VerdictKind.NotJudged, "No request was sent while all was healthy.")
            : (VerdictKind.Holds, $"The last request to each of {Counted.Of(nodes.Count, "node")} was answered.");
        return new RunFinding(EveryNodeAnswers, Basis.Nodes, verdict, sentence.TrimEnd());
    }
}
