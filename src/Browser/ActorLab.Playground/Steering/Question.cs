using ActorLab.Checking;
using ActorLab.Checking.Kernel;

namespace ActorLab.Playground;

/// <summary>What the checker found from a moment of a run.</summary>
/// <param name="Holds">True if nothing can break, false if something can, and null if it could not decide.</param>
/// <param name="Sentence">The answer, with how much was explored.</param>
internal sealed record Answer(bool? Holds, string Sentence)
{
    /// <summary>The shortest way from that moment to what was found; empty if nothing was.</summary>
    public IReadOnlyList<string> Way { get; init; } = [];

    /// <summary>The values that a role has decided in some world that was reached.</summary>
    public IReadOnlyList<string> Values { get; init; } = [];
}

/// <summary>Asks the checker what can still happen after some moves.</summary>
/// <param name="checker">What is explored.</param>
/// <param name="moves">The way to the world from which it is explored; empty for all starts.</param>
/// <param name="progress">Told how far the search is.</param>
internal sealed class Question(CheckerSetup checker, IReadOnlyList<string> moves, Action<CheckProgress> progress)
{
    public const string NoDecision = "No role of this scenario learns a decision, so none can be looked for.";

    /// <summary>About what fits into the memory of a tab, and into a minute or two.</summary>
    public long MaxWorlds { get; init; } = 1_000_000;

    /// <summary>Whether a property can still break.</summary>
    public Answer CanItBreak()
    {
        // What must happen eventually may have happened already, so only a whole run can violate it.
        var isAtStart = moves.Count <= 1;
        var all = checker.Target.Properties;
        var asked = all.Where(property => property is Property.Always || (isAtStart && property is Property.Temporal)).ToList();
        var (result, way) = Search(checker, asked.Select(property => property.Name).ToSet());
        var violated = result.Verdicts.FirstOrDefault(verdict => verdict.Kind == VerdictKind.Violated);
        if (result.Counterexample is { } story)
        {
            var steps = Counted.Of(story.Steps.Count, "step");
            return new Answer(false, (violated, story.LoopsTo) switch
            {
                (null, _) => $"A step can fail, after {steps}: {result.Failure!.Message}",
                (_, null) when story.Steps.IsEmpty && moves.Count > 0 => $"{violated.Property.Name} is broken already.",
                (_, null) => $"{violated.Property.Name} can break, in {steps}.",
                (_, var stem) =>
                    $"{violated.Property.Name} can break: after {Counted.Of(stem.Value, "step")}, the rest can repeat for ever.",
            })
            {
                Way = way,
            };
        }

        var isPartial = all.Any(property => property is Property.Temporal) && !isAtStart;
        return Unfinished(result, "no property broke") ?? (isAtStart ? Unjudged(result) : null) ?? new Answer(true, isPartial
            ? $"No safety property can break: {Explored(result)}. What must happen eventually is searched only from the start."
            : $"No property can break: {Explored(result)}.");
    }

    /// <summary>The shortest way to a violation of one safety property. The answer holds if there is none.</summary>
    public Answer WayToBreak(Property.Always property)
    {
        var (result, way) = Search(checker, [property.Name]);
        return result.Counterexample is null
            ? Unfinished(result, "it did not break") ?? new Answer(true, $"It cannot break: {Explored(result)}.")
            : new Answer(false, $"{property.Name} can break.") { Way = way };
    }

    /// <summary>Which values can still be decided.</summary>
    public Answer WhichValues()
    {
        var values = new SortedSet<string>(StringComparer.Ordinal);
        var (result, _) = SearchDecisions(value =>
        {
            values.Add(value);
            return false;
        });
        var found = values.Count switch
        {
            0 => "no value can be decided",
            1 => $"{values.Min} can be decided",
            _ => $"{string.Join(" and ", values)} can each be decided",
        };
        var answer = Unfinished(result, values.Count == 0 ? "nothing was decided" : found)
            ?? new Answer(true, $"From here, {(values.Count == 1 ? "only " : "")}{found}: {Explored(result)}.");
        return answer with { Values = [.. values] };
    }

    /// <summary>The shortest way to a decision for a value.</summary>
    public Answer WayTo(string value)
    {
        var (result, way) = SearchDecisions(decided => decided == value);
        return result.Counterexample is { } story
            ? new Answer(true, $"{value} can be decided, in {Counted.Of(story.Steps.Count, "step")}.") { Way = way }
            : Unfinished(result, $"{value} was not decided") ?? new Answer(true, $"{value} cannot be decided: {Explored(result)}.");
    }

    private static string Explored(CheckResult result) =>
        $"the checker has seen all {Counted.Of(result.Distinct, "state")} that can follow within the scenario's bounds";

    private static Answer? Unfinished(CheckResult result, string soFar) => result switch
    {
        { Failure: { } failure } => new Answer(null, $"The checker could not finish: {failure.Message}"),
        { Distinct: 0 } => new Answer(null, "This state is beyond the bounds within which the checker explores: go back, or raise them."),
        { Complete: false } => new Answer(
            null, $"The checker did not finish. In the nearest {Counted.Of(result.Distinct, "state")}, {soFar}; there are more."),
        _ => null,
    };

    /// <summary>Only for a search from the start: a later one does not see the evidence that lies on the way to its first world.</summary>
    private static Answer? Unjudged(CheckResult result)
    {
        var unjudged = result.Verdicts.Where(verdict => verdict.Kind == VerdictKind.NotJudged).ToList();
        if (unjudged.Count == 0)
        {
            return null;
        }

        var gaps = string.Join(" ", unjudged.Select(verdict => $"{verdict.Property.Name} was not checked: " + (verdict.IsUntested
            ? $"no state has any {verdict.Property.TestedBy!.Noun}."
            : "no fair run within the bounds gets anything done.")));
        return result.Passed
            ? new Answer(true, $"No property can break: {Explored(result)}. {gaps}")
            : new Answer(null, $"No property broke, but {gaps}");
    }

    /// <param name="isGoal">Sees each decided value, as text. The search ends at the first for which it is true.</param>
    private (CheckResult Result, List<string> Way) SearchDecisions(Func<string, bool> isGoal)
    {
        var scenario = checker.Target.Scenario;
        var decision = scenario?.Decision ?? throw new BadInput(NoDecision);
        var goal = new Property.Always("goal", "", world =>
            !world.Addresses.Any(address => decision(world.StateAt(address)) is { } value && isGoal($"{value}")));
        return Search(checker with { Target = checker.Target with { Scenario = scenario with { Properties = [goal] } } }, [goal.Name]);
    }

    private (CheckResult Result, List<string> Way) Search(CheckerSetup searched, Set<string> properties)
    {
        var options = new CheckOptions { Threads = 1, MaxStates = MaxWorlds, Properties = properties, Progress = progress };
        var result = new CheckRun(() => Begun(searched).Space, options).Run();
        var way = result.Counterexample is { } story ? Begun(searched).Follow(story.Ordinals).ConvertAll(step => step.Move) : [];
        return (result, moves.Count == 0 ? way : [.. way.Skip(1)]);
    }

    /// <summary>A new walker, whose only start is the world after the moves.</summary>
    private Walker Begun(CheckerSetup searched)
    {
        var walker = searched.NewWalker();
        if (walker.Follow(moves) is [var start, ..] way)
        {
            walker.Space.OnlyStart = (start.Label, way[^1].World ?? throw new BadInput("The last step failed: go back first."));
        }

        return walker;
    }
}
