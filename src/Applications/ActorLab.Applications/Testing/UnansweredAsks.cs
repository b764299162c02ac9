using ActorLab.Agent;
using ActorLab.Checking;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>Applies the rules of <see cref="Silence"/> to the <see cref="ProgramRequests"/> of a run that has ended.</summary>
internal static class UnansweredAsks
{
    /// <summary>Makes a run that holds undecided, if the program's own requests mostly went unanswered.</summary>
    public static RunResult Apply(RunResult result, ProgramRequests requests, TimeSpan recoversWithin)
    {
        var reports = requests.ToList();
        var all = reports.ConvertAll(one => one.Report);

        // The calm part of a run may be short, and does not outweigh a run in which most were answered.
        if (result.Verdict != VerdictKind.Holds || !ProgramRequests.AreMostlyUnanswered(all))
        {
            return result;
        }

        var history = new History([.. reports.OrderBy(one => one.Report.Began).Select(AsOperation)]);
        List<AskReport> calm =
            [.. CalmOperations.Of(result with { Requests = history }, recoversWithin).Select(operation => (AskReport)operation.Command)];
        var (asked, unanswered) = ProgramRequests.Count(calm);

        // Faults excuse a few losses, but not those of a program that has never had an answer.
        var isExcused = all.Exists(report => report.IsAnswered) && CalmOperations.Disturbances(result.Faults).Any();
        return Silence.AreTooMany(asked, unanswered, isExcused)
            ? result.With([new(ProgramRequests.Name, Basis.Nodes, VerdictKind.Undecided, ProgramRequests.Explain(calm))])
            : result;

        HistoryOperation AsOperation((string Node, AskReport Report) one) => new(
            new Address(new NodeId(Twins.PlaceOf(one.Node)), "program"), 0, one.Report, one.Report.Began - result.Began,
            one.Report.Ended - result.Began, one.Report.IsAnswered ? Outcome.Ok : Outcome.Unknown, null);
    }
}
