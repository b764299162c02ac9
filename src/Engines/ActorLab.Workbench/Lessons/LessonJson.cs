using System.Text.Json.Nodes;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>A lesson as data for the live page and the playground.</summary>
public static class LessonJson
{
    /// <param name="state">How far the student has come.</param>
    /// <param name="next">The name of the lesson that follows in the course; null if none does.</param>
    public static JsonObject Of(LessonState state, string? next) => new()
    {
        ["name"] = state.Plan.Name,
        ["title"] = state.Plan.Title,
        ["intro"] = state.Plan.Intro,
        ["steps"] = state.Plan.Steps.Count,
        ["number"] = state.Number,
        ["phase"] = state.Phase.ToString().ToLowerInvariant(),
        ["step"] = state.Step.Title,
        ["say"] = state.Show(state.Step.Say),
        ["levels"] = ArrayOf(state.Plan.Levels.Select(
            level => new JsonObject { ["title"] = level.Title, ["first"] = level.First, ["last"] = level.Last })),
        ["hasLevels"] = state.Plan.HasLevels,
        ["goal"] = state.Step.Goal is { } goal ? GoalOf(state, goal) : null,
        ["followsSolution"] = state.FollowsSolution,
        ["showsFields"] = ShowsFields(state),
        ["code"] = StepsOfLevel(state, state.Number).LastOrDefault(step => step.Code is not null)?.Code,
        ["hidden"] = ArrayOf(HiddenIn(state).Select(part => (JsonNode)part)),
        ["names"] = ArrayOf(state.Plan.Names.Select(pair => new JsonArray(pair.Term, pair.Name))),
        ["look"] = ArrayOf(LookOf(state).Select(part => (JsonNode)state.Fill(part))),
        ["shots"] = state.Shots is { } shots ? new JsonObject { ["from"] = shots.From, ["to"] = shots.To } : null,
        ["isStepped"] = state.Step.IsForModel,
        ["question"] = state.Show(state.Step.Prediction?.Question ?? ""),
        ["choices"] = ArrayOf((state.Step.Prediction?.Choices ?? []).Select(choice => (JsonNode)state.Show(choice))),
        ["answer"] = state.Answer,
        ["commands"] = ArrayOf(state.Waiting.Select(command => (JsonNode)state.Show(command.Line))),
        ["transcript"] = ArrayOf(state.Transcript.Select(OutputJson.Write)),
        ["note"] = state.Note,
        ["right"] = state.Phase == LessonPhase.Seen ? state.Step.Prediction?.Right : null,
        ["why"] = state.Phase == LessonPhase.Seen ? state.Show(state.Step.Why) : null,
        ["whyNot"] = state.WhyNot,
        ["summary"] = state.Phase == LessonPhase.Finished ? state.Summary : null,
        ["next"] = next,
    };

    private static JsonObject GoalOf(LessonState state, LessonGoal goal) => new()
    {
        ["text"] = state.Show(goal.Text),
        ["hint"] = state.Show(goal.Hint),
        ["isRetry"] = goal.IsRetry,
        ["buttons"] = ArrayOf(goal.Buttons.Select(
            button => new JsonObject { ["label"] = state.Show(button.Label), ["line"] = state.Fill(button.Line) })),
        ["allowed"] = ArrayOf(goal.Allowed.Select(words => (JsonNode)words)),
        ["moves"] = state.Attempt?.Moves.Count ?? 0,
        ["canUndo"] = state.Attempt?.Moves is [.., { Undo: not null }],
        ["next"] = state.Attempt?.Outlook?.Next,
        ["deadEnd"] = state.Attempt?.Outlook?.DeadEnd,
    };

    /// <summary>An actor with a face shows its fields in the levels that speak of one.</summary>
    private static bool ShowsFields(LessonState state)
    {
        var looks = StepsOfLevel(state, int.MaxValue).SelectMany(step => step.LookBefore.Concat(step.LookAfter));
        return !state.Plan.HasLevels || looks.Any(look =>
            look.Split(' ') is [not ("figure" or "partition"), not ("status" or "log" or "face"), ..]);
    }

    private static Seq<string> HiddenIn(LessonState state) =>
        StepsOfLevel(state, state.Number).Select(step => step.Hidden).LastOrDefault(parts => !parts.IsEmpty);

    private static IEnumerable<LessonStep> StepsOfLevel(LessonState state, int upTo)
    {
        var level = state.Plan.Levels.First(known => known.Last >= state.Number);
        return state.Plan.Steps.Take(Math.Min(level.Last, upTo)).Skip(level.First - 1);
    }

    private static IEnumerable<string> LookOf(LessonState state) =>
        state is { Phase: LessonPhase.Seen, Step.LookAfter.IsEmpty: false } ? state.Step.LookAfter : state.Step.LookBefore;

    private static JsonArray ArrayOf(IEnumerable<JsonNode> items) => [.. items];
}
