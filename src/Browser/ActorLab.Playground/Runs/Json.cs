using System.Text.Json.Nodes;

namespace ActorLab.Playground;

/// <summary>Reads and builds JSON without the serializer, whose reflection would delay the first frame in a browser.</summary>
public static class Json
{
    public static JsonArray ToJson<T>(this IEnumerable<T> items, Func<T, JsonNode?> convert) => new([.. items.Select(convert)]);

    public static JsonArray ToJson(this IEnumerable<string> texts) => texts.ToJson(text => text);

    /// <exception cref="FormatException">The field is missing, or of another kind.</exception>
    public static string Text(this JsonNode node, string name) => node.TextOrNull(name) ?? throw new FormatException($"{name} is missing.");

    public static string? TextOrNull(this JsonNode node, string name) => Field(node, name) is { } field ? TextOf(field, name) : null;

    public static long? Number(this JsonNode node, string name) => Field(node, name) switch
    {
        null => null,
        JsonValue value when value.TryGetValue(out long number) => number,
        JsonValue value when value.TryGetValue(out int number) => number,
        _ => throw new FormatException($"{name} must be a whole number."),
    };

    public static int? Count(this JsonNode node, string name) => node.Number(name) switch
    {
        null => null,
        >= 0 and <= int.MaxValue and var number => (int)number,
        _ => throw new FormatException($"{name} is out of range."),
    };

    public static bool Flag(this JsonNode node, string name) =>
        Field(node, name) is JsonValue value && value.TryGetValue(out bool on) && on;

    /// <summary>An empty object if the field is missing.</summary>
    public static JsonObject Object(this JsonNode node, string name) =>
        (Field(node, name) ?? new JsonObject()) as JsonObject ?? throw new FormatException($"{name} must be an object.");

    /// <summary>An empty list if the field is missing.</summary>
    public static JsonArray List(this JsonNode node, string name) =>
        (Field(node, name) ?? new JsonArray()) as JsonArray ?? throw new FormatException($"{name} must be a list.");

    /// <summary>The text of each file, by path. Empty if the field is missing.</summary>
    public static Dictionary<string, string> Files(this JsonNode node, string name) =>
        node.Object(name).ToDictionary(file => file.Key, file => node.Object(name).Text(file.Key));

    public static List<string> Texts(this JsonNode? list, string name) => list is JsonArray items
        ? [.. items.Select(item => TextOf(item, name))]
        : throw new FormatException($"{name} must be a list.");

    private static string TextOf(JsonNode? node, string name) =>
        node is JsonValue value && value.TryGetValue(out string? text) ? text : throw new FormatException($"{name} must be text.");

    private static JsonNode? Field(JsonNode node, string name) =>
        node is JsonObject fields ? fields[name] : throw new FormatException($"{name} is missing.");
}
