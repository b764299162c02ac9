using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>A lesson as text for a terminal.</summary>
/// <param name="output">Gets the text.</param>
/// <param name="hasShortcuts">Whether the hints speak of Enter or of commands; null for no hints, when the lesson plays by itself.</param>
internal sealed class LessonView(OutputWriter output, bool? hasShortcuts)
{
    public void Introduce(LessonPlan plan)
    {
        output.Line(plan.Title, Tone.Strong);
        Paragraph(plan.Intro);
    }

    /// <summary>What is new since an earlier state; the whole step if that is null.</summary>
    /// <exception cref="CommandFailed">The step was missed.</exception>
    public void Show(LessonState? before, LessonState state)
    {
        if (state.Phase != LessonPhase.Finished && before?.Number != state.Number)
        {
            Head(state);
        }

        switch (state.Phase)
        {
            case LessonPhase.Predict:
                Hint("Type a letter. Enter goes on without a prediction.", "Choose with lesson answer LETTER, or go on with lesson next.");
                break;
            case LessonPhase.Ready when hasShortcuts is not null:
                foreach (var command in state.Waiting)
                {
                    output.Line("  ", Cell.Strong(state.Show(command.Line)));
                }

                if (state.Step.Goal is not null)
                {
                    Hint("Enter sets the stage.", "lesson next sets the stage.");
                    break;
                }

                Hint("Enter runs this, or you can type it yourself.", "lesson next runs this, or you can type it yourself.");
                break;
            case LessonPhase.Goal:
                ShowGoal(state, isNew: before?.Phase != LessonPhase.Goal);
                break;
            case LessonPhase.Running:
                output.Line("The step is running.", Tone.Dim);
                break;
            case LessonPhase.Missed:
                Hint("Enter tries again; skip goes to the next step.", "lesson next tries again; lesson skip goes to the next step.");
                throw new CommandFailed(state.Note!);
            case LessonPhase.Seen:
                Explain(state);
                break;
            case LessonPhase.Finished:
                output.Line("");
                output.Line(state.Summary, Tone.Strong);
                Paragraph(AlgorithmIndex.Course.After(state.Plan) is { } next
                    ? $"Next is \"{next.Title}\": lab learn {AlgorithmIndex.Known.FullName(next.Name)}"
                    : "");
                Hint("You can go on experimenting; exit ends the lab.", "The lab stays as the lesson left it.");
                break;
        }
    }

    public void GiveHint(LessonState state)
    {
        Paragraph(state.Show(state.Step.Goal!.Hint));
        output.Line(state.Attempt!.Outlook switch
        {
            { DeadEnd: { } reason } => reason,
            { Next: LessonGoal.Wait } => "Let some time pass.",
            { Next: { } line } => $"A move that leads there: {line}",
            _ => "No way from here is known. Take back a move.",
        });
    }

    private void ShowGoal(LessonState state, bool isNew)
    {
        var goal = state.Step.Goal!;
        if (isNew)
        {
            Paragraph(state.Show(state.Step.Say));
        }

        output.Line(Cell.Warn(isNew ? "Goal: " : "Not yet: "), Plain(state.Show(goal.Text)));
        Paragraph(state.Attempt?.Outlook?.DeadEnd ?? "");
        if (!isNew || hasShortcuts is null)
        {
            return;
        }

        foreach (var (place, button) in goal.Buttons.Index())
        {
            output.Line(Cell.Warn($"  {place + 1}) "), state.Show(button.Label), Cell.Dim($"  {state.Show(button.Line)}"));
        }

        var how = state.Step.IsForModel ? "model offers lists what can happen, and model take does it." : "Any command is a move.";
        Hint(
            $"{how} A number makes that move, and Enter checks the goal. There are also hint, undo and solve.",
            $"{how} lesson move checks the goal, and lesson next shows a solution. There are also lesson hint and lesson undo.");
    }

    private void Head(LessonState state)
    {
        var step = state.Step;
        output.Line("");
        if (step.Level is { } title)
        {
            var levels = state.Plan.Levels;
            output.Line($"Level {levels.Count(level => level.First <= state.Number)} of {levels.Count}: {title}", Tone.Strong);
        }

        output.Line(state.Number == 0 ? step.Title : $"Step {state.Number} of {state.Plan.Steps.Count}: {step.Title}", Tone.Strong);
        Paragraph(step.Goal is null ? state.Show(step.Say) : "");
        if (step.Prediction is { } prediction)
        {
            output.Line(Cell.Warn("Predict: "), state.Show(prediction.Question));
            foreach (var (choice, text) in prediction.Choices.Index())
            {
                output.Line(Cell.Warn($"  {Prediction.Letter(choice)}) "), state.Show(text));
            }
        }
    }

    private void Explain(LessonState state)
    {
        if (state.Step.Prediction is { Right: var right } prediction)
        {
            var verdict = state.Answer is not { } answer ? Cell.Strong("It was ")
                : answer == right ? Cell.Good("You were right: ")
                : Cell.Bad($"You chose {Prediction.Letter(answer)}, but it was ");
            output.Line(verdict, $"{Prediction.Letter(right)}) {state.Show(prediction.Choices[right])}");
        }

        if (state is { Answer: { } chosen, WhyNot: { } reason })
        {
            output.Line(Cell.Warn($"Why not {Prediction.Letter(chosen)}: "), reason);
        }

        if (state is { Attempt: not null, Step.Goal: { } goal })
        {
            output.Line(goal.IsRetry ? "It cannot be done." : "You have reached the goal.", Tone.Good);
        }

        if (state.Step.Why != "")
        {
            output.Line(Cell.Warn("Why: "), Plain(state.Show(state.Step.Why)));
        }

        Hint("Enter goes on.", "lesson next goes on.");
    }

    /// <summary>A page shows the words between these marks in bold.</summary>
    private static string Plain(string text) => text.Replace("**", "", StringComparison.Ordinal);

    private void Paragraph(string text)
    {
        if (text.Length > 0)
        {
            output.Line(Plain(text));
        }
    }

    private void Hint(string withShortcuts, string without)
    {
        if (hasShortcuts is { } has)
        {
            output.Line(has ? withShortcuts : without, Tone.Dim);
        }
    }
}
