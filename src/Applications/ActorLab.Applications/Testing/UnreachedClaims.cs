using ActorLab.Agent;
using ActorLab.Checking;
using ActorLab.Controller;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>One run may well not reach what a description or a switch asks about. If none does, nothing has tested it.</summary>
internal static class UnreachedClaims
{
    public static bool IsClaim(JudgeRow judge) => judge.Basis == Basis.Actors
        && (judge.Name.StartsWith(AgentJudges.Always, StringComparison.Ordinal)
            || judge.Name.StartsWith(AgentJudges.Sometimes, StringComparison.Ordinal));

    /// <returns>Why the runs with these findings are undecided together; null if they are not.</returns>
    public static string? In(IEnumerable<JudgeRow> findings)
    {
        var unreached = findings.Where(judge => IsClaim(judge) || judge.Name is UpgradeJudge.Name or AppJudges.EnoughAnswers)
            .GroupBy(judge => judge.Name).Where(same => same.All(judge => judge.Verdict == VerdictKind.NotJudged))
            .Select(same => $"{same.Key}: {same.First().Sentence}").ToList();
        return unreached.Count == 0 ? null : $"{string.Join(' ', unreached)} Try more runs, a longer time or other faults.";
    }
}
