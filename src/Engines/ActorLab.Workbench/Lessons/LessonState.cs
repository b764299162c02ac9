using ActorLab.Core;

namespace ActorLab.Workbench;

public enum LessonPhase
{
    /// <summary>The step's question waits for an answer.</summary>
    Predict,

    /// <summary>Its commands wait to be run, by the lesson or by the student.</summary>
    Ready,

    Running,

    /// <summary>The stage is set, and the student is making moves towards the step's goal.</summary>
    Goal,

    /// <summary>A command did not show what the lesson expects. It can be tried again, or the step can be skipped.</summary>
    Missed,

    /// <summary>The step came true, and its explanation is shown.</summary>
    Seen,

    Finished,
}

/// <summary>How far a student has come in a lesson. The terminal and the live page show this one value.</summary>
/// <param name="Plan">The lesson.</param>
/// <param name="SetUp">The step before its first one; null if the lab needs none.</param>
public sealed record LessonState(LessonPlan Plan, LessonStep? SetUp)
{
    /// <summary>From 1; the set-up is 0.</summary>
    public int Number { get; private init; }

    public LessonPhase Phase { get; init; }

    /// <summary>How many of the step's commands have come true.</summary>
    public int Done { get; init; }

    /// <summary>The student's choice in this step.</summary>
    public int? Answer { get; init; }

    /// <summary>The words that <c>{names}</c> stand for.</summary>
    public Map<string, string> Values { get; init; }

    /// <summary>This step's commands so far, with their output.</summary>
    public Seq<Output> Transcript { get; init; }

    /// <summary>What a running step waits for, or why a step was missed.</summary>
    public string? Note { get; init; }

    /// <summary>Null until the stage of the step's goal is set, and after its solution was shown.</summary>
    public GoalAttempt? Attempt { get; init; }

    /// <summary>Whether the solution of the goal before this step has replaced other commands of the student's.</summary>
    public bool FollowsSolution { get; init; }

    public int Predictions { get; private init; }

    public int RightPredictions { get; private init; }

    public int Skipped { get; init; }

    /// <summary>The step's pictures so far; null if it has none of its own, as on real nodes.</summary>
    public ShotRange? Shots { get; init; }

    /// <summary>Why the student's answer was wrong. Null until the step is explained, and if the lesson gives no reason.</summary>
    public string? WhyNot =>
        Phase == LessonPhase.Seen && Answer is { } answer && Step.Prediction!.Reasons.TryGetValue(answer, out var reason)
            ? Show(reason)
            : null;

    public string Summary =>
        $"End of the lesson: {Plan.Steps.Count - Skipped} of {Counted.Of(Plan.Steps.Count, "step")} came true"
        + (Predictions == 0 ? "." : $", and {RightPredictions} of your {Counted.Of(Predictions, "prediction")}.");

    public LessonStep Step => Number == 0 ? SetUp! : Plan.Steps[Number - 1];

    /// <summary>The commands that will run next. The solution of a goal is not given away.</summary>
    public IEnumerable<LessonCommand> Waiting => Step.Commands.Take(Step.Goal?.SetUpCount ?? int.MaxValue).Skip(Done);

    /// <summary>Null when all have come true.</summary>
    public LessonCommand? Command => Phase != LessonPhase.Finished && Done < Step.Commands.Count ? Step.Commands[Done] : null;

    public static LessonState Begin(LessonPlan plan, LessonStep? setUp) => new LessonState(plan, setUp).At(setUp is null ? 1 : 0);

    public LessonState Next() => Number == Plan.Steps.Count ? this with { Phase = LessonPhase.Finished } : At(Number + 1);

    /// <summary>After the current command came true.</summary>
    public LessonState With(Observation seen) => this with { Done = Done + 1, Values = seen.Values, Note = null };

    /// <summary>After all of the step's commands came true.</summary>
    public LessonState Concluded() => this with
    {
        Phase = LessonPhase.Seen,
        Predictions = Predictions + (Answer is null ? 0 : 1),
        RightPredictions = RightPredictions + (Answer is not null && Answer == Step.Prediction?.Right ? 1 : 0),
    };

    public string Fill(string text) => LinePattern.Fill(text, Values);

    /// <summary>A text for the student, who should not see the names of words that the lesson has yet to find.</summary>
    public string Show(string text) => LinePattern.Show(text, Values);

    public LessonState At(int number)
    {
        var state = this with
        {
            Number = number,
            Done = 0,
            Answer = null,
            Transcript = [],
            Note = null,
            Attempt = null,
            FollowsSolution = false,
        };
        return state with { Phase = state.Step.Prediction is null ? LessonPhase.Ready : LessonPhase.Predict };
    }
}
