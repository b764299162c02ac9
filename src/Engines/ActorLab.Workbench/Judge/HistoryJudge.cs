using ActorLab.Checking;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>Turns the <see cref="HistoryGuarantee"/> of a scenario into properties for simulator, checker and recorded runs.</summary>
public abstract class HistoryJudge(string name, string claim)
{
    /// <summary>A run whose history takes longer is not checked. A few hundred operations take milliseconds.</summary>
    protected static readonly TimeSpan TimePerRun = TimeSpan.FromSeconds(20);

    /// <summary>
    /// The limit of <see cref="Examine"/> for a verdict, and again for finding the first impossible answer among several.
    /// </summary>
    protected static readonly TimeSpan TimePerReport = TimeSpan.FromSeconds(60), TimeForFirst = TimeSpan.FromSeconds(10);

    /// <summary>For hosts that judge a history once, when the run is over.</summary>
    public Property.OfHistory Property => new(name, claim, Judge) { Assumes = [Premise.DurableDisks] };

    /// <summary>Null if the family guarantees nothing.</summary>
    public static HistoryJudge? Of(ScenarioFamily family, ScenarioArguments arguments) => Of(family.Guarantee?.Invoke(arguments));

    public static HistoryJudge? Of(HistoryGuarantee? guarantee) => guarantee switch
    {
        HistoryGuarantee.Isolated isolated => new IsolationJudge(isolated),
        HistoryGuarantee.Linearizable linearizable => LinearizabilityJudge.Of(linearizable),
        _ => null,
    };

    /// <summary>The judge of a scenario that nodes run: that of its <see cref="TestForm.Family"/>.</summary>
    public static HistoryJudge? OnCluster(Seq<Algorithm> algorithms, string scenario, IReadOnlyDictionary<string, int> parameters)
    {
        var test = algorithms.SelectMany(algorithm => algorithm.Forms).FirstOrDefault(form => form.Name == scenario)?.Test ?? new TestForm
        {
            Family = algorithms.SelectMany(algorithm => algorithm.Families.Concat(algorithm.Mutants.Select(mutant => mutant.Family)))
                .FirstOrDefault(one => AlgorithmSet.AsChecked + one.Name == scenario),
        };
        return Of(test.GuaranteeOf(parameters));
    }

    /// <summary>A scenario as the checker explores it.</summary>
    public static Scenario ForChecker(ScenarioFamily family, ScenarioArguments arguments)
    {
        var scenario = family.Build(arguments);
        return Of(family, arguments) is IsolationJudge judge ? judge.Watch(scenario) : scenario;
    }

    /// <summary>Whether a scenario judges the same claim from its turns, which show more than the answers to its clients.</summary>
    public bool IsCoveredBy(IEnumerable<Property> properties) => properties.Any(property => property.Name == name);

    public abstract HistoryJudgement Judge(History history);

    /// <summary>
    /// Judges the whole history of a run on real processes, which may have a million operations. The verdict comes with a picture of the
    /// failure, and with the history as a file needs it.
    /// </summary>
    public abstract Examined Examine(History history, CancellationToken stopped = default);

    /// <summary>Judges the history of a running cluster while it grows.</summary>
    public abstract HistoryWatch Follow(TimeSpan timePerSearch);

    /// <summary>Judges a recording that may lack some operations.</summary>
    public virtual HistoryJudgement JudgePartial(History history) => Judge(history) switch
    {
        { Fault: not null } => new(null, "The recording is incomplete, and an answer may come from an operation that is not in it."),
        var judged => judged,
    };
}
