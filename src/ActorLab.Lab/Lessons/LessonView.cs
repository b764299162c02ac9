using System.Text.Json.Nodes;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>A lesson as text for a terminal, and as data for the live page.</summary>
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
                foreach (var command in state.Step.Commands.Skip(state.Done))
                {
                    output.Line("  ", Cell.Strong(state.Show(command.Line)));
                }

                Hint("Enter runs this, or you can type it yourself.", "lesson next runs this, or you can type it yourself.");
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
                output.Line(Summary(state), Tone.Strong);
                Paragraph(Course.After(state.Plan) is { } next ? $"Next is \"{next.Title}\": lab learn {next.Name}" : "");
                Hint("You can go on experimenting; exit ends the lab.", "The lab stays as the lesson left it.");
                break;
        }
    }

    public static JsonObject JsonOf(LessonState state) => new()
    {
        ["name"] = state.Plan.Name,
        ["title"] = state.Plan.Title,
        ["intro"] = state.Plan.Intro,
        ["steps"] = state.Plan.Steps.Count,
        ["number"] = state.Number,
        ["phase"] = state.Phase.ToString().ToLowerInvariant(),
        ["step"] = state.Step.Title,
        ["say"] = state.Show(state.Step.Say),
        ["question"] = state.Show(state.Step.Prediction?.Question ?? ""),
        ["choices"] = ArrayOf((state.Step.Prediction?.Choices ?? []).Select(choice => (JsonNode)state.Show(choice))),
        ["answer"] = state.Answer,
        ["commands"] = ArrayOf(state.Step.Commands.Skip(state.Done).Select(command => (JsonNode)state.Show(command.Line))),
        ["transcript"] = ArrayOf(state.Transcript.Select(OutputJson.Write)),
        ["note"] = state.Note,
        ["right"] = state.Phase == LessonPhase.Seen ? state.Step.Prediction?.Right : null,
        ["why"] = state.Phase == LessonPhase.Seen ? state.Show(state.Step.Why) : null,
        ["summary"] = state.Phase == LessonPhase.Finished ? Summary(state) : null,
        ["next"] = Course.After(state.Plan)?.Name,
    };

    private static JsonArray ArrayOf(IEnumerable<JsonNode> items) => [.. items];

    private static string Summary(LessonState state) =>
        $"End of the lesson: {state.Plan.Steps.Count - state.Skipped} of {Counted.Of(state.Plan.Steps.Count, "step")} came true"
        + (state.Predictions == 0 ? "." : $", and {state.RightPredictions} of your {Counted.Of(state.Predictions, "prediction")}.");

    private void Head(LessonState state)
    {
        var step = state.Step;
        output.Line("");
        output.Line(state.Number == 0 ? step.Title : $"Step {state.Number} of {state.Plan.Steps.Count}: {step.Title}", Tone.Strong);
        Paragraph(state.Show(step.Say));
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

        output.Line(Cell.Warn("Why: "), state.Show(state.Step.Why));
        Hint("Enter goes on.", "lesson next goes on.");
    }

    private void Paragraph(string text)
    {
        if (text.Length > 0)
        {
            output.Line(text);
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
