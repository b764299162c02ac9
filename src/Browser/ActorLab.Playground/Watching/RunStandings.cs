using ActorLab.Checking;
using ActorLab.Simulation;

namespace ActorLab.Playground;

/// <summary>The simulator's findings on a run that has not ended.</summary>
internal sealed class RunStandings(Subject subject, Seq<Property> properties, SimulationRun run)
{
    /// <summary>The simulator judges a history when the run is over. Here that is done again whenever the history has changed.</summary>
    private readonly Dictionary<string, (History History, Lazy<Standing> Standing)> _ofHistories = [];

    /// <param name="hasSteps">Whether anything has happened.</param>
    /// <param name="isDisturbed">Whether a person has interfered.</param>
    public Lazy<IReadOnlyList<Standing>> Now(bool hasSteps, bool isDisturbed)
    {
        var history = run.History;
        var standings = new List<Lazy<Standing>>();
        foreach (var (property, verdict) in properties.Zip(run.Verdicts))
        {
            if (property is Property.OfHistory claim && !run.IsOutsideAssumption)
            {
                standings.Add(Of(claim, history));
            }
            else if (property is not (Property.Sometimes or Property.OfRuns))
            {
                var standing = verdict.IsVacuous && !run.IsOutsideAssumption
                    ? Standing.WithoutEvidence(property)
                    : Of(property, verdict.Kind, hasSteps, isDisturbed);
                standings.Add(new(standing.Holds == false ? standing.Under(property.HeadlineOfFailure(run.World, run.Faults)) : standing));
            }
        }

        if (run.Violation is { } violation && properties.All(property => property.Name != violation.Property))
        {
            standings.Add(new(Standing.Failure(violation.Reason, subject.Scenario!, run.Faults)));
        }

        return new(() => standings.ConvertAll(standing => standing.Value));
    }

    public List<IVerdictRow> Verdicts(bool isDisturbed) =>
    [
        .. from standing in Now(hasSteps: true, isDisturbed).Value
           let since = run.Violation is { } violation && violation.Property == standing.Name ? violation.At : TimeSpan.Zero
           select new Row(standing.Name, standing.Verdict, (long)since.TotalMicroseconds, standing.Sentence),
    ];

    private static Standing Judge(Property.OfHistory claim, History history)
    {
        var judged = claim.Judge(history);
        var count = judged.Judged ?? history.Operations.Count(operation => operation.Outcome == Outcome.Ok);
        return judged switch
        {
            { Fault: { } fault } => Standing.Broken(claim, fault.Reason),
            { Doubt: { } doubt } => Standing.InDoubt(claim, doubt),
            _ when count == 0 => Standing.NotJudged(claim, "It has nothing to check yet: no operation has succeeded."),
            _ => Standing.Held(claim) with { Sentence = $"It holds of {Counted.Of(count, "answered operation")}." },
        };
    }

    private Lazy<Standing> Of(Property.OfHistory claim, History history)
    {
        if (!_ofHistories.TryGetValue(claim.Name, out var last) || last.History != history)
        {
            _ofHistories[claim.Name] = last = (history, new(() => Judge(claim, history)));
        }

        return last.Standing;
    }

    private Standing Of(Property property, VerdictKind finding, bool hasSteps, bool isDisturbed) => (property, finding) switch
    {
        (Property.Temporal, VerdictKind.Violated) when isDisturbed =>
            Standing.NotJudged(property, "It has not come true, but it is promised only to a run that is left in peace at its end."),
        (Property.Always always, VerdictKind.Violated) =>
            Standing.Broken(property, subject.Explain(always, run.World) ?? ReasonFor(property)),
        (_, VerdictKind.Violated) => Standing.Broken(property, ReasonFor(property)),
        _ when run.IsOutsideAssumption => Standing.Outside(property, subject.Scenario!.Assumption!),
        (Property.Temporal, VerdictKind.Holds) => Standing.Held(property) with { Sentence = "It came true in the quiet end of the run." },
        (Property.Temporal, _) => Standing.NotJudged(property, "It says what happens in the end. A run with busy users has an end."),
        (_, VerdictKind.Holds) when hasSteps => Standing.Held(property),
        _ => Standing.WithoutEvidence(property),
    };

    private string ReasonFor(Property property) => run.Violation?.Property == property.Name ? run.Violation.Reason : property.Claim;

    private sealed record Row(string Name, VerdictKind Verdict, long At, string Sentence) : IVerdictRow;
}
