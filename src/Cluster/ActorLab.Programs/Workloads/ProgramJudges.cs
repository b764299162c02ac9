using System.Runtime.CompilerServices;
using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Programs;

/// <summary>
/// The judges of a workload. Maelstrom's come first. A stricter one speaks only if none before it has found anything, so that a failure
/// is reported once, and is said to go beyond Maelstrom only if Maelstrom would have let the run pass.
/// </summary>
internal static class ProgramJudges
{
    public const string Stats = "Every Kind Succeeds";
    public const string Availability = "Availability";
    public const string WellFormed = "Well-Formed Answers";

    public static Seq<JudgeOfRun> Of(ProgramWorkload workload)
    {
        Seq<Claim> stricter = workload.Options.IsStrict ? [new(WellFormed, JudgeForm), .. workload.Stricter] : [];
        var (judged, hasShare) = (new ConditionalWeakTable<History, List<RunFinding>>(), workload.Options.Availability is not null);
        return
        [
            .. Enumerable.Range(0, (hasShare ? 3 : 2) + stricter.Count)
                .Select<int, JudgeOfRun>(i => (history, stopped) => judged.GetValue(history, _ => JudgeAll(history, stopped))[i]),
        ];

        List<RunFinding> JudgeAll(History history, CancellationToken stopped)
        {
            List<RunFinding> findings = [Judge(workload.Claim, history, stopped), JudgeStats(workload, history)];
            findings.AddRange(workload.Options.Availability is { } least ? [JudgeShare(least, history)] : []);
            foreach (var claim in stricter)
            {
                findings.Add(GoBeyond(claim, findings, history, stopped));
            }

            return findings;
        }
    }

    /// <summary>As Maelstrom computes it, in single precision.</summary>
    public static float OkFraction(History history) => history.Operations.IsEmpty
        ? 1
        : (float)((double)history.Operations.Count(one => one.Outcome == Outcome.Ok) / history.Operations.Count);

    /// <summary>The workload's own claims for a live lab, whose user may kill any node, under the names of their findings.</summary>
    public static Seq<Claim> ClaimsOf(ProgramWorkload workload) =>
    [
        workload.Claim,
        .. workload.Stricter.Where(one => workload.Options.IsStrict && !one.AssumesNoRestart)
            .Select(one => one with { Name = ProgramWorkload.Beyond(one.Name) }),
    ];

    public static RunFinding Judge(Claim claim, History history, CancellationToken stopped)
    {
        try
        {
            return claim.Examine(history, stopped) is { } examined
                ? RunFinding.Of(claim.Name, examined)
                : new(claim.Name, Basis.Clients, VerdictKind.NotJudged, "Nothing that it is about happened.");
        }
        catch (UnjudgeableHistory e)
        {
            return new(claim.Name, Basis.Clients, VerdictKind.Undecided, e.Message);
        }
    }

    private static RunFinding GoBeyond(Claim claim, List<RunFinding> earlier, History history, CancellationToken stopped)
    {
        var name = ProgramWorkload.Beyond(claim.Name);
        if (earlier.Find(one => one.Verdict == VerdictKind.Violated) is { } broken)
        {
            return new(name, Basis.Clients, VerdictKind.NotJudged, $"Not checked, because {broken.Name} is broken.");
        }

        var finding = Judge(claim with { Name = name }, history, stopped);
        return finding.Verdict == VerdictKind.Undecided ? finding with { Verdict = VerdictKind.NotJudged } : finding;
    }

    private static RunFinding JudgeStats(ProgramWorkload workload, History history)
    {
        var kinds = history.Operations.ToLookup(one => workload.FunctionOf(one.Command));
        return kinds.FirstOrDefault(kind => kind.All(one => one.Outcome != Outcome.Ok)) is { } never
            ? new(Stats, Basis.Clients, VerdictKind.Violated, $"No {never.Key} succeeded, of {never.Count():N0}. {CommonestReason(never)}")
            : kinds.Count == 0 ? new(Stats, Basis.Clients, VerdictKind.NotJudged, "There was no operation.")
            : new(Stats, Basis.Clients, VerdictKind.Holds, $"Each succeeded: {string.Join(", ", kinds.Select(one => one.Key))}.");
    }

    private static RunFinding JudgeShare(double least, History history)
    {
        var (all, others) = (history.Operations.Count, history.Operations.Where(one => one.Outcome != Outcome.Ok).ToList());
        if (all == 0)
        {
            return new(Availability, Basis.Clients, VerdictKind.NotJudged, "There was no operation.");
        }

        var counts = $"{all - others.Count:N0} of {Counted.Of(all, "operation")} succeeded";
        return (double)(all - others.Count) / all >= least
            ? new(Availability, Basis.Clients, VerdictKind.Holds, $"{counts}.")
            : new(Availability, Basis.Clients, VerdictKind.Violated,
                $"{counts}, but {(least >= 1 ? "all" : $"{least * 100:0.###} %")} must. {CommonestReason(others)}")
            {
                At = least >= 1 ? others.Min(one => one.CompletedAt) : null,
            };
    }

    private static Examined? JudgeForm(History history, CancellationToken stopped)
    {
        var (all, answered) = (history.Operations, history.Operations.Count(one => one.Outcome == Outcome.Ok));
        var wrong = Enumerable.Range(0, all.Count).Where(i => all[i].Reply is MalformedAnswer).OrderBy(i => all[i].CompletedAt).ToList();
        var verdict = wrong is [var first, ..]
            ? new HistoryVerdict(WellFormed, VerdictKind.Violated, all[first].Reason, answered)
            {
                At = all[first].CompletedAt,
                Proof = [first],
            }
            : new HistoryVerdict(WellFormed, VerdictKind.Holds, $"All {answered:N0} answers had the right fields.", answered);
        return answered + wrong.Count == 0 ? null : new Examined(verdict, history, null, ReportPart.Empty);
    }

    private static string CommonestReason(IEnumerable<HistoryOperation> operations) =>
        operations.CountBy(one => one.Reason).MaxBy(pair => pair.Value).Key;
}
