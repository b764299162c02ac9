using ActorLab.Agent;
using ActorLab.Checking;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>
/// A correct program cannot serve without its database or its cache. So a program that has tried in vain to reach a server is not blamed
/// for crashing, for work that it never finished, nor for being silent unless it worked until a fault struck. Wrong answers stay its own.
/// </summary>
internal static class MissingServers
{
    private static readonly string[] OfAnswers =
        [Recovery.Name, AppJudges.EveryKey, AppJudges.EnoughAnswers, AppJudges.WholeCluster, DeployedNodes.FreshJoins];

    /// <summary>A client may give up on its server at any time, so these say nothing even after a fault.</summary>
    private static readonly string[] OfCrashes = [AppJudges.KeepRunning, AgentJudges.RestartLoops];

    /// <param name="result">A run that has ended.</param>
    /// <param name="addresses">The servers outside the lab that the program has tried to reach; mostly with their ports.</param>
    /// <param name="finalChecks">The names of the description's <c>Finally</c> checks, which may ask for what that server does.</param>
    public static RunResult Apply(RunResult result, IEnumerable<string> addresses, params IReadOnlyList<string> finalChecks)
    {
        var needed = addresses.Where(address => !RefusalCauses.IsTelemetry(address)).ToList();
        if (needed.Count == 0 || result.Verdict == VerdictKind.Holds)
        {
            return result;
        }

        var firstFault = result.Faults.Where(fault => fault.DidBite).Min(fault => (long?)fault.From);
        var hasWorked = result.History.Operations.Any(one => one.Outcome == Outcome.Ok && !IsOfMembership(one));
        var isUnavailable = result.History.Operations.Any(one => !IsOfMembership(one)) && !hasWorked;
        var lacks = $"The application may only lack {string.Join(" and ", needed.Take(3))}, which is not part of the lab."
            + (needed.Exists(RedisAddress.IsUsual) ? $" lab simulate {AppRequest.Redis} gives it a Redis." : "");
        var doubted = result with { Findings = [.. result.Findings.Select(Doubt)] };
        return doubted.Verdict == VerdictKind.Undecided && result.CutShort is null && (result.Failure is not null || isUnavailable)
            ? doubted with { CutShort = $"{lacks} {result.Sentence}" }
            : doubted;

        RunFinding Doubt(RunFinding finding)
        {
            var followsFault = firstFault is not null && !(finding.At < firstFault);
            var isExplained = OfCrashes.Contains(finding.Name) || finalChecks.Contains(finding.Name)
                || (OfAnswers.Contains(finding.Name) && (isUnavailable || !followsFault));
            return finding.Verdict == VerdictKind.Violated && isExplained
                ? finding with { Verdict = VerdictKind.Undecided, At = null }
                : finding;
        }
    }

    /// <summary>The lab's own question, which the agent answers without the program.</summary>
    private static bool IsOfMembership(HistoryOperation operation) =>
        operation.Command is PlainCall { F: AppWorkload.Whole or AppWorkload.Member };
}
