using System.Text.Json;
using System.Text.Json.Nodes;

namespace ActorLab.Agent;

/// <summary>Reads a part of what <see cref="AppNode.Read(string)"/> returns. A path has names with dots between them.</summary>
public static class JsonAnswers
{
    /// <summary>A text, a truth value or a number, as text; null if the answer has none at that path.</summary>
    public static string? Text(this JsonNode? answer, string path = "") => (AnswerLeaves.At(answer, path) as JsonValue)?.ToString();

    /// <summary>A number; 0 if the answer has none at that path.</summary>
    public static double Number(this JsonNode? answer, string path = "") =>
        AnswerLeaves.At(answer, path) is { } value && value.GetValueKind() == JsonValueKind.Number
            ? value.Deserialize<double>(AgentJson.Options)
            : 0;

    /// <summary>The number of a list's items; 0 if the answer has no list at that path.</summary>
    public static int Length(this JsonNode? answer, string path = "") => (AnswerLeaves.At(answer, path) as JsonArray)?.Count ?? 0;

    /// <summary>How often the most frequent item of a list occurs; 0 for no items. Items that differ in times or GUIDs are equal.</summary>
    public static int Repeats(this JsonNode? answer, string path = "") =>
        MostFrequent(AnswerLeaves.At(answer, path) as JsonArray ?? []).Count;

    /// <summary>Each occurrence of the item that a list has most often.</summary>
    internal static List<JsonNode?> MostFrequent(JsonArray items) =>
        items.GroupBy(item => AnswerLeaves.WithoutGuids(string.Join('\n', AnswerLeaves.Of(item))), (_, same) => same.ToList())
            .MaxBy(same => same.Count) ?? [];
}
