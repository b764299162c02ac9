using System.Text.Json.Nodes;
using ActorLab.Console;

namespace ActorLab.Lab;

/// <summary>A lesson as data for the live page and the playground.</summary>
internal static class LessonJson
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
        ["challenge"] = state.Step.Challenge is { } challenge ? state.Show(challenge) : null,
        ["look"] = ArrayOf(LookOf(state).Select(part => (JsonNode)state.Fill(part))),
        ["shots"] = state.Shots is { } shots ? new JsonObject { ["from"] = shots.From, ["to"] = shots.To } : null,
        ["isStepped"] = state.Step.Commands.All(command => command.IsForModel),
        ["question"] = state.Show(state.Step.Prediction?.Question ?? ""),
        ["choices"] = ArrayOf((state.Step.Prediction?.Choices ?? []).Select(choice => (JsonNode)state.Show(choice))),
        ["answer"] = state.Answer,
        ["commands"] = ArrayOf(state.Step.Commands.Skip(state.Done).Select(command => (JsonNode)state.Show(command.Line))),
        ["transcript"] = ArrayOf(state.Transcript.Select(OutputJson.Write)),
        ["note"] = state.Note,
        ["right"] = state.Phase == LessonPhase.Seen ? state.Step.Prediction?.Right : null,
        ["why"] = state.Phase == LessonPhase.Seen ? state.Show(state.Step.Why) : null,
        ["whyNot"] = state.WhyNot,
        ["summary"] = state.Phase == LessonPhase.Finished ? state.Summary : null,
        ["next"] = next,
    };

    private static IEnumerable<string> LookOf(LessonState state) =>
        state is { Phase: LessonPhase.Seen, Step.LookAfter.IsEmpty: false } ? state.Step.LookAfter : state.Step.LookBefore;

    private static JsonArray ArrayOf(IEnumerable<JsonNode> items) => [.. items];
}
