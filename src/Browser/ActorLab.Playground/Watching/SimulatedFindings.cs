using ActorLab.Checking;
using ActorLab.Simulation;

namespace ActorLab.Playground;

/// <summary>The simulator's findings on a run that has not ended.</summary>
internal sealed class SimulatedFindings(Subject subject, Seq<Property> properties, SimulationRun run)
{
    /// <summary>The simulator judges a history when the run is over. Here that is done again whenever the history has changed.</summary>
    private readonly Dictionary<string, (History History, Lazy<RunFinding> Finding)> _ofHistories = [];

    /// <param name="hasSteps">Whether anything has happened.</param>
    /// <param name="isDisturbed">Whether a person has interfered.</param>
    public Lazy<IReadOnlyList<RunFinding>> Now(bool hasSteps, bool isDisturbed)
    {
        var history = run.History;
        var findings = new List<Lazy<RunFinding>>();
        foreach (var (property, verdict) in properties.Zip(run.Verdicts))
        {
            if (property is Property.OfHistory claim && !run.IsOutsideAssumption)
            {
                findings.Add(Of(claim, history));
            }
            else if (property is not (Property.Sometimes or Property.OfRuns))
            {
                var finding = verdict.IsVacuous && !run.IsOutsideAssumption
                    ? property.WithoutEvidence()
                    : Of(property, verdict.Kind, hasSteps, isDisturbed);
                findings.Add(new(finding.IsBroken ? finding.Under(property.HeadlineOfFailure(run.World, run.Faults)) : finding));
            }
        }

        if (run.Violation is { } violation && properties.All(property => property.Name != violation.Property))
        {
            findings.Add(new(PropertyFindings.Failure(violation.Reason, subject.Scenario!, run.Faults)));
        }

        return new(() => findings.ConvertAll(finding => finding.Value));
    }

    public List<RunFinding> Verdicts(bool isDisturbed) =>
    [
        .. from finding in Now(hasSteps: true, isDisturbed).Value
           select finding.Name == run.Violation?.Property ? finding with { At = (long)run.Violation.At.TotalMicroseconds } : finding,
    ];

    private static RunFinding Judge(Property.OfHistory claim, History history)
    {
        var judged = claim.Judge(history);
        var count = judged.Judged ?? history.Operations.Count(operation => operation.Outcome == Outcome.Ok);
        return judged switch
        {
            { Fault: { } fault } => claim.Broken(fault.Reason),
            { Doubt: { } doubt } => RunFinding.Of(claim, VerdictKind.Undecided, doubt),
            _ when count == 0 => claim.NotJudged("It has nothing to check yet: no operation has succeeded."),
            _ => claim.Held($"It holds of {Counted.Of(count, "answered operation")}."),
        };
    }

    private Lazy<RunFinding> Of(Property.OfHistory claim, History history)
    {
        if (!_ofHistories.TryGetValue(claim.Name, out var last) || last.History != history)
        {
            _ofHistories[claim.Name] = last = (history, new(() => Judge(claim, history)));
        }

        return last.Finding;
    }

    private RunFinding Of(Property property, VerdictKind verdict, bool hasSteps, bool isDisturbed) => (property, verdict) switch
    {
        (Property.Temporal, VerdictKind.Violated) when isDisturbed =>
            property.NotJudged("It has not come true, but it is promised only to a run that is left in peace at its end."),
        (Property.Always always, VerdictKind.Violated) => property.Broken(subject.Explain(always, run.World) ?? ReasonFor(property)),
        (_, VerdictKind.Violated) => property.Broken(ReasonFor(property)),
        _ when run.IsOutsideAssumption => property.Outside(subject.Scenario!.Assumption!),
        (Property.Temporal, VerdictKind.Holds) => property.Held("It came true in the quiet end of the run."),
        (Property.Temporal, _) => property.NotJudged("It says what happens in the end. A run with busy users has an end."),
        (_, VerdictKind.Holds) when hasSteps => property.Held(),
        _ => property.WithoutEvidence(),
    };

    private string ReasonFor(Property property) => run.Violation?.Property == property.Name ? run.Violation.Reason : property.Claim;
}
