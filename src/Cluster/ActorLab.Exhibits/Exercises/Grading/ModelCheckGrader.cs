using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Exercises;
using ActorLab.Workbench;

namespace ActorLab.Exhibits;

/// <summary>Grades a part with the model checker.</summary>
internal static class ModelCheckGrader
{
    /// <summary>A number rather than a time, so that a grade does not depend on the machine.</summary>
    public const int MaxWorlds = 1_000_000;

    /// <summary>A task has several further scenarios, and a solution whose worlds never end must still be graded in time.</summary>
    public const int MaxFurtherWorlds = 250_000;

    /// <summary>For a search that only looks for exceptions. Those that a size causes show within a few exchanges.</summary>
    private const int MaxUnjudgedWorlds = 20_000;

    /// <summary>Explores a scenario without judging its properties.</summary>
    /// <returns>Null if the solution does not throw there.</returns>
    public static PartGrade? GradeExceptions(
        AlgorithmSet algorithms, Submission submission, Part part, PartGrade blank, CancellationToken late)
    {
        var name = submission.NameOf(part);
        var target = CheckFamily.Of(algorithms.Family(name)).With(new Dictionary<string, int>(), new CheckWorld());
        var only = ModelChecker.DeadlockFreedom.Name;
        var result = target.Check(new CheckOptions { MaxStates = MaxUnjudgedWorlds, Properties = [only], Cancellation = late });
        if (result.Failure is { } failure)
        {
            blank = blank with { Again = $"check {name} --max-states {MaxUnjudgedWorlds} --property {only}" };
            return WithStory(blank.As(VerdictKind.Violated, SentenceOf(failure)), new StoryWords(name, target, []), failure.Story, null);
        }

        return !result.Complete && late.IsCancellationRequested ? blank.As(VerdictKind.Undecided, Grader.OutOfTime) : null;
    }

    public static PartGrade Grade(AlgorithmSet algorithms, Submission submission, Part part, PartGrade blank, CancellationToken late)
    {
        var name = submission.NameOf(part);
        var target = CheckFamily.Of(algorithms.Family(name)).With(new Dictionary<string, int>(), new CheckWorld());
        var maxWorlds = part.IsFurther ? MaxFurtherWorlds : MaxWorlds;
        var result = target.Check(new CheckOptions { MaxStates = maxWorlds, Cancellation = late });
        var words = new StoryWords(name, target, []);
        blank = blank with { Again = $"check {name} --max-states {maxWorlds}" };
        if (result.Failure is { } failure)
        {
            return WithStory(blank.As(VerdictKind.Violated, SentenceOf(failure)), words, failure.Story, null);
        }

        if (result.Verdicts.Where(one => one is { Kind: VerdictKind.Violated, Story: not null }).MinBy(one => one.Story!.Steps.Count)
            is { Story: { } story } violated)
        {
            var isStuck = violated.Property is Property.Temporal || violated.Property == ModelChecker.DeadlockFreedom;
            var property = isStuck ? Referee.Termination : violated.Property.Name;
            var clause = violated.Error ?? target.Replay(story.Ordinals, story.LoopsTo)
                .InTheEnd(isStuck ? submission.Referee.Unanswered : ((Property.Always)violated.Property).Explain!);
            return WithStory(
                blank.As(VerdictKind.Violated, $"{property} is violated: {clause}.") with { Property = property },
                words, story, violated.Property);
        }

        var worlds = Counted.Of(result.Distinct, "state");
        return !result.Complete && late.IsCancellationRequested ? blank.As(VerdictKind.Undecided, Grader.OutOfTime)
            : result.Verdicts.FirstOrDefault(one => one is { Property: Property.Sometimes, Kind: not VerdictKind.Reached }) is { } goal
                ? result.Complete
                    ? blank.As(VerdictKind.Violated, $"There is no run in which {goal.Property.Name}{BoundsOf((Part.Checked)part)}.")
                    : blank.As(VerdictKind.Undecided, $"The first {worlds} have no run in which {goal.Property.Name}: keep less in states.")
            : blank.As(VerdictKind.Holds, result.Complete
                ? $"No violation in any of the {worlds}."
                : $"No violation in the first {worlds}, which cover all runs of fewer than {result.Depth} steps.");
    }

    private static string SentenceOf(Failure failure) =>
        failure.Story is null ? failure.Message : $"{failure.Where} failed: {failure.Message}";

    private static PartGrade WithStory(PartGrade grade, StoryWords words, Story? told, Property? property) =>
        told is null ? grade : grade with { Steps = told.Steps.Count, Story = [.. words.Steps(told, property)] };

    private static string BoundsOf(Part.Checked part) => string.Concat(
        part.Timeouts is { } timeouts ? $", with at most {Counted.Of(timeouts, "timeout")}" : "",
        part.Apart.IsEmpty ? ""
            : $", while {string.Join(", and ", part.Apart.Select(pair => $"n{pair.One} and n{pair.Other}"))} cannot reach each other");
}
