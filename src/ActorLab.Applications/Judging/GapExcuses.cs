using ActorLab.Core;
using ActorLab.Lab;

namespace ActorLab.Applications;

/// <summary>
/// While a known gap leaves two instances of an actor, no answer can be trusted. So a history that fails is judged again, with the
/// outcomes of that time unknown. Whatever is still wrong then has another cause.
/// </summary>
internal static class GapExcuses
{
    private const string Mark = "A known gap of Akka: ";

    /// <param name="result">A run that has ended.</param>
    /// <param name="judges">Those of its history.</param>
    /// <param name="overlaps">When gaps left two instances.</param>
    /// <param name="staysBroken">Whether what they explain is only marked.</param>
    /// <param name="stopped">Ends the judging.</param>
    public static Seq<RunFinding> Apply(
        RunResult result, Seq<JudgeOfRun> judges, IReadOnlyList<KnownOverlap> overlaps, bool staysBroken, CancellationToken stopped)
    {
        if (overlaps.Count == 0 || !result.Findings.Any(IsWrongAnswer))
        {
            return result.Findings;
        }

        var doubted = new History([.. result.History.Operations.Select(Doubt)]);
        var again = judges.Select(judge => judge(doubted, stopped)).ToLookup(finding => finding.Name);
        return [.. result.Findings.Select(first => IsWrongAnswer(first) ? Excuse(first, again[first.Name].First()) : first)];

        HistoryOperation Doubt(HistoryOperation one) => one.Outcome == Outcome.Ok
            && overlaps.Any(gap => result.Began + one.InvokedAt <= gap.To && result.Began + one.CompletedAt >= gap.From)
            ? one with { Outcome = Outcome.Unknown, Reply = null }
            : one;

        RunFinding Excuse(RunFinding first, RunFinding second) => second.Verdict == RunVerdict.Broken
            ? second
            : (staysBroken ? first : second) with { Sentence = $"{Mark}{overlaps[0].Cause} {first.Sentence}" };
    }

    /// <summary>The wrong answers that <see cref="Apply"/> has explained, a sentence each.</summary>
    public static IEnumerable<string> In(RunResult result) =>
        from finding in result.Findings
        where finding.Sentence.StartsWith(Mark, StringComparison.Ordinal)
        select finding.Sentence[Mark.Length..];

    private static bool IsWrongAnswer(RunFinding finding) => finding is { Verdict: RunVerdict.Broken, Evidence: not null };
}
